/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.simulation.kit.SimulatedCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The rings that were formed in a run, which show what its faults have brought about. */
final class RingLog {

    /** A ring with quorum, and how many of its members certainly had the state when it was formed. */
    private record Quorate(long seq, NodeSet members, long knowing, boolean isRecounted) {}

    private final int nodes;
    private int expectedVotes;
    private final Predicate<NodeId> isKnowing;
    private final Map<RingId, Quorate> quorate = new HashMap<>();
    private final Map<NodeId, NodeSet> lastMembers = new HashMap<>();
    private final Set<RingId> split = new HashSet<>();
    private final Set<RingId> merged = new HashSet<>();
    private final Set<NodeId> apart = new HashSet<>();

    /**
     * Follows the rings of all nodes from now on.
     *
     * @param isKnowing whether a node has certainly had the state since it was started
     */
    RingLog(final SimulatedCluster cluster, final Predicate<NodeId> isKnowing) {
        this.isKnowing = isKnowing;
        nodes = cluster.all().size();
        cluster.spawnOnEach(
                "rings",
                node -> Behaviors.<VerdictChanged>setup(context -> {
                    lastMembers.remove(node.self());
                    apart.remove(node.self());
                    node.quorum().subscribe(context.getSelf());
                    return Behaviors.receiveMessage(changed -> {
                        onVerdict(node.self(), changed);
                        return Behaviors.same();
                    });
                }));
    }

    private void onVerdict(final NodeId node, final VerdictChanged changed) {
        final NodeSet members = changed.members();
        final NodeSet before = lastMembers.put(node, members);
        if (before != null && before.size() > nodes / 2 && members.size() <= nodes / 2) {
            split.add(changed.ringId());
            apart.add(node);
        }
        if (changed.verdict().isQuorate()) {
            // Replicas that were apart prove their state by votes, and the votes of another count prove nothing.
            final boolean isRecounted = expectedVotes != changed.verdict().expectedVotes()
                    && members.asList().stream().anyMatch(apart::contains);
            expectedVotes = changed.verdict().expectedVotes();
            final long knowing = members.asList().stream().filter(isKnowing).count();
            quorate.putIfAbsent(changed.ringId(), new Quorate(changed.ringId().seq(), members, knowing, isRecounted));
            if (apart.remove(node)) {
                merged.add(changed.ringId());
            }
        }
    }

    /** Whether each ring with quorum, from this one on, had the node and a majority that knew the state. */
    boolean hasStayed(final NodeId node, final RingId since) {
        return quorate.values().stream()
                .filter(ring -> ring.seq >= since.seq())
                .allMatch(ring -> ring.members.contains(node)
                        && ring.knowing > nodes / 2
                        && (!ring.isRecounted || ring.seq == since.seq()));
    }

    /** Statistics, by what was counted. */
    Map<String, Long> counts() {
        return Map.of(
                "rings: with quorum", (long) quorate.size(),
                "rings: of a minority that has split off", (long) split.size(),
                "rings: into which a minority has merged", (long) merged.size());
    }
}
