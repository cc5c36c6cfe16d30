/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.nio.ByteBuffer;

/**
 * How a replica is counted in a round that has a roster.
 *
 * @param set that of its state
 * @param replicas the number of replicas that it is set to; 0 for the nodes of the roster
 * @param hasSameVotes whether its state was last in force with the votes of this round
 */
public record Counting(ReplicaSet set, int replicas, boolean hasSameVotes) {

    int sizeBytes() {
        return set.sizeBytes() + Integer.BYTES + 1;
    }

    ByteBuffer encode(final ByteBuffer buffer) {
        return set.encode(buffer).putInt(replicas).put((byte) (hasSameVotes ? 1 : 0));
    }

    static Counting decode(final ByteBuffer buffer) {
        return new Counting(ReplicaSet.decode(buffer), buffer.getInt(), buffer.get() != 0);
    }
}
