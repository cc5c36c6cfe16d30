/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Diagrams and timelines of runs. Both show a {@code Story}, which comes from a simulated run or from the traces of
 * real nodes. Nothing is checked here.
 */
package io.totemic.simulation.picture;
