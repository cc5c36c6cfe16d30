/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.List;
import java.util.Optional;

/**
 * The wait for the members of one ring to store their promises for one change of the roster. It ends when all have done
 * so. Once a member has declared the promises overdue, it also ends when a majority has, so that one bad disk does not
 * keep the change open.
 *
 * <p>Only delivered messages decide that, so all members decide alike. The deadline is each member's own.
 */
final class Pledges {
    /** No change is awaited. */
    static final Pledges NONE = new Pledges(0, 0, NodeSet.EMPTY);

    private final long number;
    private final long ringSeq;
    private final NodeSet members;
    private NodeSet missing;
    private boolean isTimed;
    private long deadlineNs;
    private boolean isLate;
    private boolean isOverdue;

    /** The wait of these members for the roster with this number, on the ring with this sequence. */
    Pledges(final long number, final long ringSeq, final NodeSet members) {
        this.number = number;
        this.ringSeq = ringSeq;
        this.members = members;
        missing = members;
    }

    void onPledged(final NodeId sender, final QuorumMessage.RosterPledged promise) {
        if (isAbout(promise.number(), promise.ringSeq())) {
            missing = missing.minus(sender);
        }
    }

    void onOverdue(final QuorumMessage.PledgesOverdue overdue) {
        if (isAbout(overdue.number(), overdue.ringSeq())) {
            isOverdue = true;
            isLate = true;
        }
    }

    private boolean isAbout(final long otherNumber, final long otherRingSeq) {
        return !missing.isEmpty() && otherNumber == number && otherRingSeq == ringSeq;
    }

    /** Whether the others have gone on without the promise of this node, which has now stored this record. */
    boolean isMadeUpBy(final NodeId self, final RosterRecord stored) {
        return missing.contains(self) && stored.number() == number;
    }

    boolean areComplete() {
        return !members.isEmpty() && missing.isEmpty();
    }

    /**
     * Whether the promises are overdue, and those that are stored would do. Every ring that this roster and its count
     * make quorate has a node in common with a strict majority, whatever the quorum options are.
     */
    boolean sufficeFor(final Roster roster, final QuorumExplanation count) {
        final NodeSet stored = members.minus(missing);
        final long votes = stored.asList().stream()
                .mapToLong(node -> count.votes().getOrDefault(node, 0))
                .sum();
        return isOverdue && roster.isMajority(stored) && 2 * votes > count.expectedVotes();
    }

    /** The members that have not stored the change in time, and still have not. */
    List<SickNode> sickNodes() {
        return isLate
                ? missing.asList().stream()
                        .map(node -> new SickNode(node, Symptom.ROSTER_NOT_STORED))
                        .toList()
                : List.of();
    }

    /** When to call {@link #onTime}; at once for a new wait, which learns the time in that way. */
    long deadlineNs() {
        return isLate || missing.isEmpty() ? Deadlines.NONE : deadlineNs;
    }

    /** Returns the message that declares the promises overdue, if their time is over now. */
    Optional<QuorumMessage> onTime(final long nowNs, final long patienceNs) {
        if (nowNs < deadlineNs()) {
            return Optional.empty();
        }
        if (!isTimed) {
            isTimed = true;
            deadlineNs = nowNs + patienceNs;
            return Optional.empty();
        }
        isLate = true;
        return Optional.of(new QuorumMessage.PledgesOverdue(number, ringSeq));
    }
}
