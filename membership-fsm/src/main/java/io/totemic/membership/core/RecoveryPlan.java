/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;

/**
 * The plan for RECOVERY, derived from the completed commit token.
 *
 * @param ringId the ring to be installed
 * @param members its members
 * @param oldRingId the ring to be recovered
 * @param oldMembers its members; empty before the first ring of this node
 * @param transitional the transitional set: members that move from the old ring to the new one
 * @param isExchangeNeeded whether messages of the old ring must be resent
 * @param sendsFromSeq first seq of the old ring from which this node resends the messages that it has. Up to the
 *     highest aru a single member resends for all, since it has everything; beyond it, every member resends what it has
 * @param highestDelivered the highest seq that a member of {@code transitional} has delivered: all members have the
 *     safe messages up to it
 * @param level the level of the oldest member
 */
public record RecoveryPlan(
        RingId ringId,
        NodeSet members,
        RingId oldRingId,
        NodeSet oldMembers,
        NodeSet transitional,
        boolean isExchangeNeeded,
        int sendsFromSeq,
        int highestDelivered,
        Level level) {

    /** Members that do not come from the old ring. */
    public NodeSet joined() {
        return members.minus(transitional);
    }

    /** Members of the old ring that do not move to the new one. */
    public NodeSet left() {
        return oldMembers.minus(transitional);
    }
}
