/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * How long each member of a ring waits for a silent node before it forms a ring without it. The quorum lease of a node
 * must not last longer than the shortest of these times, and the configurations of the members may differ: while a
 * changed file is taken over, or because an operator restarts one node after the other. So members tell each other
 * their consensus timeouts when they synchronise a ring, and when they change.
 */
final class ConsensusTimeouts {

    private final TreeMap<NodeId, Long> toldNs = new TreeMap<>();
    private long ownNs;

    ConsensusTimeouts(final long ownNs) {
        this.ownNs = ownNs;
    }

    long ownNs() {
        return ownNs;
    }

    void ownNs(final long newOwnNs) {
        ownNs = newOwnNs;
    }

    /** What this node tells the others. Bytes: ns u64, little-endian. */
    byte[] encode() {
        final byte[] bytes = new byte[Long.BYTES];
        new UnsafeBuffer(bytes).putLong(0, ownNs, ByteOrder.LITTLE_ENDIAN);
        return bytes;
    }

    /** A ring begins: forgets what was told on the last one. */
    void clear() {
        toldNs.clear();
    }

    /** Notes what {@code member} tells; {@code null} if its message lacks that part. */
    void told(final NodeId member, final byte[] told) {
        if (told != null && told.length >= Long.BYTES) {
            final long timeoutNs = new UnsafeBuffer(told).getLong(0, ByteOrder.LITTLE_ENDIAN);
            if (timeoutNs > 0) {
                toldNs.put(member, timeoutNs);
            }
        }
    }

    /** Whether {@code member} has told this timeout last. */
    boolean hasTold(final NodeId member, final long timeoutNs) {
        return Long.valueOf(timeoutNs).equals(toldNs.get(member));
    }

    /** The shortest timeout of all members. Those that have not told theirs are taken to have that of this node. */
    long shortestNs() {
        long shortest = ownNs;
        for (final Map.Entry<NodeId, Long> member : toldNs.entrySet()) {
            shortest = Math.min(shortest, member.getValue());
        }
        return shortest;
    }
}
