/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Shrinks failing scenarios, so that a reader sees what the failure needs. Start at
 * {@link io.totemic.simulation.shrink.Shrinker}. Knows scenarios and how to run them, but nothing of the nodes.
 */
package io.totemic.simulation.shrink;
