/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.RingId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The periods in which {@link io.totemic.protocol.QuorumLease#isHeld} was true on one process, in virtual time. */
public final class LeaseLog {

    /** A period, and the primary ring on which the lease rested. */
    record Holding(RingId ringId, long fromNs, long toNs) {}

    private final Deque<Holding> holdings = new ArrayDeque<>();

    /** From {@code atNs} on, the lease is held only in this period, which does not begin earlier. */
    public void changed(final RingId ringId, final long atNs, final long fromNs, final long toNs) {
        final Holding last = holdings.pollLast();
        long beginNs = fromNs;
        if (last != null && last.fromNs < atNs) {
            if (last.ringId.equals(ringId) && last.toNs >= atNs && fromNs == atNs) {
                beginNs = last.fromNs;
            } else {
                holdings.addLast(new Holding(last.ringId, last.fromNs, Math.min(last.toNs, atNs)));
            }
        }
        if (beginNs < toNs) {
            holdings.addLast(new Holding(ringId, beginNs, toNs));
        }
    }

    /** The periods of a process that ended at this time. */
    List<Holding> until(final long endNs) {
        return holdings.stream()
                .filter(each -> each.fromNs < endNs)
                .map(each -> new Holding(each.ringId, each.fromNs, Math.min(each.toNs, endNs)))
                .toList();
    }
}
