/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the members of one ring give a new cluster its identity, and settle it once all of them have stored it. Until it
 * has one, none of its rings is primary. Source: {@code docs/decisions/0172-a-new-cluster-waits-for-all.md}.
 */
final class IdentityRound {
    private final long ringSeq;
    private final List<Claimant> members;
    private final Set<NodeId> identified = new HashSet<>();

    /** False beside release 0.6, which gives an identity to the first quorate ring. */
    @MixedWith(Level.V0_6)
    private final boolean waitsForAll;

    private boolean isVouchedFor;

    IdentityRound(final long ringSeq, final List<Claimant> members, final boolean waitsForAll) {
        this.ringSeq = ringSeq;
        this.members = members;
        this.waitsForAll = waitsForAll;
    }

    /** An operator has said that no absent node runs a cluster of its own. */
    void onVouchedFor() {
        isVouchedFor = true;
    }

    /** The nodes that this ring must meet before it gives the cluster an identity; empty if it has one. */
    NodeSet awaited(final RosterRecord latest, final NodeSet ring) {
        return !waitsForAll
                        || isVouchedFor
                        || latest.cluster().isKnown()
                        || remembered().isPresent()
                        || isComplete(latest, ring)
                ? NodeSet.EMPTY
                : latest.agreed().nodes().minus(ring);
    }

    void onStored(final NodeId sender, final QuorumMessage.IdentityStored stored) {
        if (stored.ringSeq() == ringSeq) {
            identified.add(sender);
        }
    }

    /** Its number is above those of the rosters that members have lost, so that no old copy passes for a later one. */
    RosterRecord firstRecord(final RosterRecord latest, final NodeSet ring) {
        final long lost = members.stream()
                .mapToLong(member -> member.claim().lostNumber())
                .reduce(0, Math::max);
        return new RosterRecord(lost + 1, latest.agreed(), Optional.empty(), nextIdentity(latest, ring));
    }

    /** An identity stays open while a node that may bring the cluster's data has not been seen, and nobody has any. */
    Identity nextIdentity(final RosterRecord latest, final NodeSet ring) {
        final Identity known = latest.identity();
        if (!known.cluster().isKnown()) {
            return awaited(latest, ring).isEmpty()
                    ? new Identity(remembered().orElseGet(this::drawnCluster), ringSeq, false, false)
                    : known;
        }
        if (known.isSettled() || !isComplete(latest, ring)) {
            return known;
        }
        return identified.containsAll(ring.asList())
                ? known.settled()
                : new Identity(known.cluster(), ringSeq, false, false);
    }

    /** Whether no absent node can bring a cluster to which this one would have to yield. */
    private boolean isComplete(final RosterRecord latest, final NodeSet ring) {
        return latest.agreed().nodes().isSubsetOf(ring)
                || (latest.agreed().hasMostOfItsNodes(ring)
                        && members.stream().anyMatch(member -> member.claim().hasData()));
    }

    /** Those that have lost their rosters may still know whose their data is. */
    private Optional<ClusterId> remembered() {
        return members.stream()
                .filter(Claimant::isNew)
                .map(member -> member.record().cluster())
                .filter(ClusterId::isKnown)
                .findFirst();
    }

    ClusterId drawnCluster() {
        return new ClusterId((members.get(0).claim().randomBits() + 2 * ringSeq) | 1);
    }
}
