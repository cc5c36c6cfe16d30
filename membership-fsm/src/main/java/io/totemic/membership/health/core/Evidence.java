/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingChoice;
import io.totemic.protocol.Symptom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * What this node and its witnesses find at one moment, and who is to blame by that.
 *
 * @param reports the findings of this node, and of each witness: a node that answers this one in time on all streams
 * @param confessions what nodes say of themselves, including nodes that are no witnesses
 * @param stuckAt the aru of each node that says that it misses a message
 * @param isWorseEnd whether the first of two other witnesses is evidently to blame for the path between them
 */
record Evidence(
        NodeId self,
        RingOutline ring,
        SortedMap<NodeId, SortedMap<NodeId, Symptom>> reports,
        SortedMap<NodeId, Symptom> confessions,
        SortedMap<NodeId, Integer> stuckAt,
        BiPredicate<NodeId, NodeId> isWorseEnd) {

    /** Whether a ring with such a node is slow or unsteady, but still better than none. */
    static boolean isTolerable(final Symptom symptom) {
        return symptom == Symptom.LATE || symptom == Symptom.LOSSY || symptom == Symptom.ENDS_RINGS;
    }

    /** The nodes that a majority of the nodelist finds sick. */
    SortedMap<NodeId, Symptom> ofMajority() {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>(own());
        reports.values().forEach(report -> report.forEach(found::putIfAbsent));
        found.keySet().removeIf(node -> !ring.isMajority(accusersOf(node)));
        return found;
    }

    /** The other nodes that say that they cannot go on, if a majority can go on without them. */
    SortedMap<NodeId, Symptom> confessed() {
        final SortedMap<NodeId, Symptom> found = ownFaults();
        return canSpare(NodeSet.copyOf(found.keySet())) ? found : new TreeMap<>();
    }

    /** The confessions without those of missing data, which may be the fault of the sender. */
    SortedMap<NodeId, Symptom> ownFaults() {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>(confessions);
        found.values().removeIf(symptom -> symptom == Symptom.DATA_LOST);
        return found;
    }

    /**
     * The best guess if nobody is clearly to blame. It needs to be confirmed by waiting, since reports may be on their
     * way.
     */
    SortedMap<NodeId, Symptom> suspected() {
        final SortedMap<NodeId, Symptom> found = outsideChoice();
        return found.isEmpty() ? causeOfMissingData() : found;
    }

    /** The suspects, or else the nodes that miss a message, unless most nodes do. May include this node. */
    SortedMap<NodeId, Symptom> likelyCauses() {
        final SortedMap<NodeId, Symptom> found = suspected();
        if (found.isEmpty() && !ring.isMajority(NodeSet.copyOf(stuckAt.keySet()))) {
            stuckAt.keySet().forEach(node -> found.put(node, Symptom.DATA_LOST));
        }
        return found;
    }

    /**
     * The candidates that {@link RingChoice} leaves out. A path that no witness reports counts as good, so a node that
     * finds itself in the best set knows all of it, and knows that there is no better one.
     */
    private SortedMap<NodeId, Symptom> outsideChoice() {
        // Candidates that have no majority among themselves make way for one with other nodes.
        return outsideChoice(ring.candidates())
                .or(() -> outsideChoice(ring.peers().plus(self)))
                .orElseGet(TreeMap::new);
    }

    /** Empty if there is no majority among these nodes. */
    private Optional<SortedMap<NodeId, Symptom>> outsideChoice(final NodeSet nodes) {
        final List<RingChoice.Fault> faults = new ArrayList<>();
        final TreeMap<NodeId, Symptom> ends = new TreeMap<>();
        for (final NodeId witness : witnesses().and(nodes)) {
            reports.get(witness).forEach((node, symptom) -> {
                if (nodes.contains(node) && !node.equals(witness) && !isLossOfOneNode(node, witness)) {
                    faults.add(new RingChoice.Fault(witness, node, !isTolerable(symptom)));
                    ends.put(node, symptom);
                    ends.putIfAbsent(witness, symptom);
                }
            });
        }
        final NodeSet bystanders = nodes.minus(NodeSet.copyOf(ends.keySet()));
        final NodeSet worse = bystanders.contains(self) ? worseEndsOf(faults) : NodeSet.EMPTY;
        final NodeSet choice = RingChoice.of(
                Stream.concat(nodes.minus(worse).asList().stream(), worse.asList().stream())
                        .toList(),
                ring.isMajority(ring.members()) ? ring.members() : NodeSet.EMPTY,
                faults,
                ring::isMajority);
        // An end of a broken path cannot tell whether it is itself to blame, so a third node decides if there is one.
        final boolean decides = choice.contains(self)
                && ring.isMajority(choice.and(witnesses()))
                && (bystanders.isEmpty() || bystanders.contains(self));
        ends.keySet()
                .removeIf(node ->
                        !decides || choice.contains(node) || !ring.candidates().contains(node));
        return choice.isEmpty() ? Optional.empty() : Optional.of(ends);
    }

    /** An end that is no witness has a poor path to this node too, so it is worse than the witness that accuses it. */
    private NodeSet worseEndsOf(final List<RingChoice.Fault> faults) {
        return NodeSet.copyOf(faults.stream()
                .flatMap(fault -> reports.containsKey(fault.other())
                        ? Stream.of(fault.one(), fault.other())
                                .filter(end ->
                                        isWorseEnd.test(end, end.equals(fault.one()) ? fault.other() : fault.one()))
                        : Stream.of(fault.other()))
                .toList());
    }

    /**
     * Both ends of a lossy path accuse each other. If only one does, it has merely been the first to notice that the
     * other loses frames on all paths.
     */
    private boolean isLossOfOneNode(final NodeId accused, final NodeId accuser) {
        return reports.get(accuser).get(accused) == Symptom.LOSSY
                && reports.containsKey(accused)
                && !reports.get(accused).containsKey(accuser);
    }

    /**
     * Beacons get through, but messages do not, for example because they are longer. Healthy nodes have each other's
     * messages, so they all miss the same one, or none. The culprits are the nodes that differ from such a majority.
     */
    private SortedMap<NodeId, Symptom> causeOfMissingData() {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>();
        final NodeSet culprits = NodeSet.copyOf(ring.candidates().asList().stream()
                .filter(node -> !Objects.equals(stuckAt.get(node), stuckAt.get(self)))
                .toList());
        if (ring.candidates().isSubsetOf(witnesses())
                && ring.isMajority(ring.candidates().minus(culprits))) {
            culprits.forEach(node -> found.put(node, Symptom.DATA_LOST));
        }
        return found;
    }

    /**
     * Whether all candidates but a single suspect miss the same message. The suspect must have sent that message, so no
     * report that is on its way can put the blame elsewhere.
     */
    boolean isSenderOfMissingData(final NodeSet suspects) {
        return suspects.size() == 1
                && stuckAt.containsKey(self)
                && suspects.equals(NodeSet.copyOf(causeOfMissingData().keySet()));
    }

    /** The candidates that keep the members from agreeing on the next ring. */
    SortedMap<NodeId, Symptom> unready() {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>();
        for (final NodeId candidate : ring.unready()) {
            // A minority waits for a node that is only slow, but not for one that will not join or cannot.
            if (ring.isMajority(ring.members())
                    || reports.containsKey(candidate)
                    || (own().get(candidate) == Symptom.SILENT
                            && !ring.members().contains(candidate))) {
                found.put(candidate, Symptom.DOES_NOT_JOIN);
            }
        }
        return found;
    }

    /** Whether no witness finds fault with this node. A majority keeps nobody out on the word of a non-member. */
    boolean isUnseen(final NodeId node) {
        return accusersOf(node)
                .and(ring.isMajority(ring.members()) ? ring.members() : witnesses())
                .isEmpty();
    }

    /** With no majority to ask, the nodes with which this node cannot form a ring. */
    SortedMap<NodeId, Symptom> lastResort() {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>(own());
        if (!ownFaults().containsKey(self)) {
            found.putAll(ownFaults());
        }
        // Nodes that miss different messages, or of which only one misses any, do not exchange data.
        for (final NodeId node : witnesses()) {
            if (!Objects.equals(stuckAt.get(node), stuckAt.get(self))) {
                found.putIfAbsent(node, Symptom.DATA_LOST);
            }
        }
        found.values().removeIf(symptom -> isTolerable(symptom) || symptom == Symptom.SILENT);
        return found;
    }

    /** The nodes that this node or another member of its ring finds sick. */
    SortedMap<NodeId, Symptom> ofRing() {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>();
        reports.forEach((witness, report) -> {
            if (ring.members().contains(witness)) {
                found.putAll(report);
            }
        });
        found.putAll(own());
        return found;
    }

    /**
     * Whether a node is outside the ring although nobody finds fault with it. A sick member may be what keeps it out.
     */
    boolean isHealthyNodeOutside() {
        final NodeSet judges = ring.members().minus(NodeSet.copyOf(ofMajority().keySet()));
        return witnesses().minus(ring.members()).asList().stream()
                .anyMatch(node -> accusersOf(node).and(judges).isEmpty() && !confessions.containsKey(node));
    }

    SortedMap<NodeId, Symptom> own() {
        return reports.get(self);
    }

    private boolean canSpare(final NodeSet nodes) {
        return !nodes.contains(self) && ring.isMajority(witnesses().minus(nodes));
    }

    NodeSet witnesses() {
        return NodeSet.copyOf(reports.keySet());
    }

    private NodeSet accusersOf(final NodeId node) {
        final List<NodeId> accusers = new ArrayList<>();
        reports.forEach((witness, report) -> {
            if (report.containsKey(node)) {
                accusers.add(witness);
            }
        });
        return NodeSet.copyOf(accusers);
    }
}
