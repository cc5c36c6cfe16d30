/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.client.Coordinator;

/** What a simulated thread runs; see {@link SimulatedCluster#startThread}. */
@FunctionalInterface
public interface BlockingCode {

    /** Runs on the node or client that {@code totemic} stands for. Whatever it throws fails the test. */
    void run(Coordinator totemic) throws Exception;
}
