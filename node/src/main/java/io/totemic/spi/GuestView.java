/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.protocol.NodeId;
import java.time.Duration;

/**
 * A session in one state, as operators see it.
 *
 * @param host the node that acts for the client, or did so last
 * @param isOrphan whether that node has been lost, and no other has taken its place yet
 * @param isRevoked whether an operator has ended the session, which waits for its last lease to run out
 * @param consumers how many it has in a queue
 */
public record GuestView(
        long key, String name, Duration timeout, NodeId host, boolean isOrphan, boolean isRevoked, int consumers) {

    public GuestView withConsumers(final int count) {
        return new GuestView(key, name, timeout, host, isOrphan, isRevoked, count);
    }
}
