/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;

/** A simulated process, to which tasks, timers, actors and threads belong: one start of a node, or a client. */
@InternalApi
public interface Owner {

    /** A process passes these in their order. A crash skips all between. */
    enum Phase {
        RUNNING,
        /** Its calls may fail because it leaves, so an exception is no finding. */
        LEAVING,
        /** Its actors are being stopped, and its threads run no more. */
        STOPPING,
        ENDED
    }

    /** Such as {@code node 2} or {@code client-1}. */
    String name();

    /** The id of the node; 0 for a client. */
    int node();

    Phase phase();

    /** How long the process stays paused; 0 or less if it is not paused. */
    long pauseLeftNs();
}
