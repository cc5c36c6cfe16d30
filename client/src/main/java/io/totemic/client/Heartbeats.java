/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.StateName;
import java.time.Duration;

/** Keeps one session of an {@link Attachment} alive, and decides when to leave its node. Part of the loop. */
interface Heartbeats {

    /** How long the node may hold back the answer to a heartbeat. It answers earlier to renew a lease. */
    Duration WAIT = Duration.ofSeconds(1);

    void start();

    /** The client has left the session. */
    void stop();

    /** The node has refused or not answered a call to this state. */
    default void onHindered(final StateName state) {}
}
