/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.RingId;
import java.util.IntSummaryStatistics;

/**
 * The last primary ring of this node, on which its lease rests.
 *
 * @param isMajorityEnough whether each later primary ring has a majority by {@code rule}. Otherwise it is only known to
 *     share a node with this one
 */
public record PrimaryRing(RingId ringId, NodeSet members, PrimaryRule rule, boolean isMajorityEnough) {

    /** Whether the next primary ring needs one of these nodes. */
    boolean needsOneOf(final NodeSet nodes) {
        return members.isSubsetOf(nodes) || (isMajorityEnough && rule.isMajority(nodes));
    }

    /** {@link #needsOneOf} holds for no smaller number of nodes. */
    int fewestToBind() {
        final IntSummaryStatistics votes =
                rule.votes().values().stream().mapToInt(Integer::intValue).summaryStatistics();
        if (!isMajorityEnough) {
            return members.size();
        }
        return votes.getSum() == 0 ? 0 : (int) Math.min(members.size(), votes.getSum() / 2 / votes.getMax());
    }

    PrimaryRing needingAll() {
        return new PrimaryRing(ringId, members, rule, false);
    }
}
