/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Schedules named after bugs that real clusters had, one class for each kind. Each test runs its schedule with many
 * seeds. All checkers examine every run, and the test looks for the original bug. Start at
 * {@link io.totemic.simulation.ring.Runs}.
 */
package io.totemic.simulation.ring;
