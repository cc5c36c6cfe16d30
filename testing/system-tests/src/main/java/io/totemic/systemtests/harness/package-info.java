/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Starts, disturbs and examines clusters of processes, for scenarios and for benchmarks. {@code Cluster} has the
 * processes and waits for rings by their logs, {@code Ring} starts nodes and members of Totemic, {@code Traffic} loads
 * members and checks what they received.
 */
package io.totemic.systemtests.harness;
