/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Runs the code of a user inside a simulation: who owns each task, threads that take turns, and what fails a test.
 * Start at {@link io.totemic.simulation.user.UserCode}. Source:
 * {@code docs/decisions/0152-the-kit-runs-ordinary-code.md}.
 */
package io.totemic.simulation.user;
