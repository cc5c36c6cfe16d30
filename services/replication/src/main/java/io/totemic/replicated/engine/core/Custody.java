/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import java.util.Optional;

/** What one replica knows of the cluster: whose its state is, which nodes hold it, and who can testify for it. */
final class Custody {
    private final Witnesses witnesses = new Witnesses();
    private ReplicaSet set;

    private RingId rosterRing;
    private AgreedRoster roster = AgreedRoster.NONE;
    private QuorumVerdict verdict;

    /** When the state was last in force. */
    private AgreedRoster rosterThen = AgreedRoster.NONE;

    Custody(final ReplicaSet set) {
        this.set = set;
    }

    ReplicaSet set() {
        return set;
    }

    /** This ring is quorate with this roster. Returns whether that is news. */
    boolean onRoster(final RingId ring, final AgreedRoster agreed) {
        final boolean isNew = !ring.equals(rosterRing) || !agreed.equals(roster);
        rosterRing = ring;
        roster = agreed;
        return isNew;
    }

    /** The roster for a round on this ring; empty until votequorum has told it. */
    Optional<AgreedRoster> rosterOf(final RingId ring) {
        return ring.equals(rosterRing) ? Optional.of(roster) : Optional.empty();
    }

    /** Whether the state belongs to a cluster, and that of this roster is not known to be the same. */
    boolean isStrangeTo(final AgreedRoster ofRound) {
        return !ofRound.votes().isEmpty()
                && set.cluster().isKnown()
                && !set.cluster().equals(ofRound.cluster());
    }

    void onConfiguration(final GroupConfiguration configuration) {
        verdict = configuration.verdict();
        witnesses.onConfiguration(configuration);
    }

    boolean isWitnessed() {
        return witnesses.areEnough(verdict);
    }

    Counting counting(final AgreedRoster ofRound, final int replicas) {
        return new Counting(
                set,
                replicas,
                ofRound.number() == rosterThen.number()
                        && ofRound.votes().equals(rosterThen.votes())
                        && ofRound.expectedVotes() == rosterThen.expectedVotes());
    }

    /** The replica continues from the state that this round has chosen. */
    void onInForce(final Agreement agreement, final GroupConfiguration configuration) {
        set = agreement.nextSet();
        rosterThen = agreement.roster();

        witnesses.onInForce(configuration);
        if (set.hasNodes()) {
            witnesses.countBy(nodes -> set.isMajority(nodes));
        } else {
            witnesses.countBy(rosterThen.votes().isEmpty() ? null : this::haveMostVotes);
        }
        if (agreement.durableReplicas() > 0) {
            witnesses.insistOn(verdict);
        }
    }

    /** Between two rosters that do not follow each other, these nodes may have been a minority. */
    private boolean haveMostVotes(final NodeSet nodes) {
        return verdict.isQuorate()
                && roster.number() - rosterThen.number() <= 1
                && rosterThen.isMajority(nodes)
                && roster.isMajority(nodes);
    }

    /** Enough of the earlier nodes know of this round. Returns whether that completes a change of the nodes. */
    boolean completeChange() {
        final boolean isChanging = set.sets().size() > 1;
        set = set.completed();
        return isChanging;
    }

    /** Another state is in force on the ring of this replica. */
    void onOutdated() {
        witnesses.forget();
    }

    /** The replica has no state any more. */
    void forget() {
        set = ReplicaSet.NONE;
        witnesses.forget();
    }
}
