/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** How the members of one ring give a new cluster its identity, and settle it once all of them have stored it. */
final class IdentityRound {
    private final long ringSeq;
    private final List<Claimant> members;
    private final Set<NodeId> identified = new HashSet<>();

    IdentityRound(final long ringSeq, final List<Claimant> members) {
        this.ringSeq = ringSeq;
        this.members = members;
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
            // Those that have lost their rosters may still know whose their data is.
            final ClusterId cluster = members.stream()
                    .filter(Claimant::isNew)
                    .map(member -> member.record().cluster())
                    .filter(ClusterId::isKnown)
                    .findFirst()
                    .orElseGet(this::drawnCluster);
            return new Identity(cluster, ringSeq, false, false);
        }
        final boolean isDue = latest.agreed().nodes().isSubsetOf(ring)
                || (latest.agreed().hasMostOfItsNodes(ring)
                        && members.stream().anyMatch(member -> member.claim().hasData()));
        if (known.isSettled() || !isDue) {
            return known;
        }
        return identified.containsAll(ring.asList())
                ? known.settled()
                : new Identity(known.cluster(), ringSeq, false, false);
    }

    ClusterId drawnCluster() {
        return new ClusterId((members.get(0).claim().randomBits() + 2 * ringSeq) | 1);
    }
}
