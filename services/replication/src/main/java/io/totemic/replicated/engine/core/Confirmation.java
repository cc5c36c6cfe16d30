/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;

/**
 * What the ring must know before it delivers a request of the current round. A request takes effect only in the round
 * in which it was sent. Source: {@code docs/decisions/0119-confirmation-by-a-majority.md}.
 *
 * @param isByDisks whether writes need no acknowledgement, because the reports of the disks confirm them
 * @param mayLack how many nodes may lack a request, so that the others still include a majority of the replicas
 */
public record Confirmation(boolean isByDisks, int mayLack) {

    static final Confirmation BY_ALL = new Confirmation(false, 0);

    /** Only replicas that have the state in force count, since the next round finds a request nowhere else. */
    static Confirmation of(final boolean isDurable, final ReplicaSet set, final NodeSet inForce) {
        final int spare = set.nodes().and(inForce).size() - (set.nodes().size() / 2 + 1);
        // Without nodes, witnesses are counted by votes, and need not include any of the disks.
        return new Confirmation(isDurable && set.hasNodes(), set.sets().size() == 1 ? Math.max(0, spare) : 0);
    }
}
