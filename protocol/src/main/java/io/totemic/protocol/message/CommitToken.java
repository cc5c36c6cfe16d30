/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The token that forms a ring. In its first rotation each member adds its recovery state; in the second rotation each
 * member learns the state of all.
 *
 * @param sender the node that forwarded it last
 * @param tokenSeq number of times it has been forwarded
 * @param ringId the ring to be formed
 * @param memberIndex number of filled entries, 0..members.size()
 * @param members the members, in ascending order
 * @param entries one entry for each member; null if not filled yet
 * @param level the level of the oldest member that has filled its entry
 */
public record CommitToken(
        NodeId sender,
        int tokenSeq,
        RingId ringId,
        int memberIndex,
        NodeSet members,
        List<MemberEntry> entries,
        Level level)
        implements TotemMessage {

    public CommitToken {
        entries = Collections.unmodifiableList(new ArrayList<>(entries));
    }

    /**
     * Recovery state of one member.
     *
     * @param oldRingId the last ring that the member installed
     * @param aru the member has received all messages of that ring up to this seq
     * @param highDelivered seq of the last message of that ring that the member delivered
     * @param isAllReceived whether the member needs no messages of that ring from others
     */
    public record MemberEntry(RingId oldRingId, int aru, int highDelivered, boolean isAllReceived) {}

    /** Creates a token without filled entries and with the level of this build. */
    public static CommitToken create(final NodeId representative, final long ringSeq, final NodeSet members) {
        return new CommitToken(
                representative,
                0,
                new RingId(representative, ringSeq),
                0,
                members,
                Collections.nCopies(members.size(), null),
                Level.CURRENT);
    }

    /** Whether the first rotation is complete. */
    public boolean isFilled() {
        return memberIndex == members.size();
    }

    /** This token as forwarded by {@code node}. */
    public CommitToken forwardedBy(final NodeId node) {
        return new CommitToken(node, tokenSeq + 1, ringId, memberIndex, members, entries, level);
    }

    /** This token with {@code newEntries} and the next member index. */
    public CommitToken filled(final List<MemberEntry> newEntries) {
        return new CommitToken(sender, tokenSeq, ringId, memberIndex + 1, members, newEntries, level);
    }

    /** This token, with its level lowered to that of a member if the member is older. */
    public CommitToken restrictedTo(final Level own) {
        return new CommitToken(sender, tokenSeq, ringId, memberIndex, members, entries, level.and(own));
    }
}
