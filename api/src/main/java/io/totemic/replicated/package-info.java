/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * State machines that are replicated across the nodes of a cluster. All replicas apply the same commands in the same
 * order, only the part with quorum does, and a replica that starts or returns receives the state. Start at
 * {@code ReplicatedStateMachine}.
 */
package io.totemic.replicated;
