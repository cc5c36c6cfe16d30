/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.StateName;

/** Keeps one session of an {@link Attachment} alive, and decides when to leave its node. Part of the loop. */
interface Heartbeats {

    void start();

    /** The client has left the session. */
    void stop();

    /** The node has refused or not answered a call to this state. */
    default void onHindered(final StateName state) {}
}
