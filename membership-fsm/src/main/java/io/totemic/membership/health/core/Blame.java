/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RingChoice;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides from the reports of a {@link Survey} which members are sick: those that a ring with only good paths would
 * leave out, and those that are far from the rest. A path has two ends, and reports arrive one by one, so a suspicion
 * must last.
 */
final class Blame {
    /** For how many rounds a member must be suspected before it is named. */
    static final int ROUNDS = 3;

    /** The same for the two ends of a single faulty path, which may be only the first of many that end at one. */
    static final int ROUNDS_FOR_ONE_PATH = 10;

    /** A member is distant if it is so many times farther from a majority than the middle member is. */
    private static final int DISTANT_FACTOR = 4;

    private record Suspicion(Symptom symptom, int roundsNeeded) {}

    private final TreeMap<NodeId, Integer> suspectedRounds = new TreeMap<>();
    private final TreeMap<NodeId, Symptom> named = new TreeMap<>();
    private NodeSet members = NodeSet.EMPTY;

    void onMembers(final NodeSet next) {
        suspectedRounds.keySet().retainAll(next.asList());
        named.keySet().retainAll(next.asList());
        members = next;
    }

    /**
     * Judges by the latest trial of each member that is heard.
     *
     * @param distantMs the round trip up to which no member counts as distant
     */
    void onRound(final SortedMap<NodeId, Trial> reports, final long distantMs) {
        final SortedMap<NodeId, Suspicion> suspects = outsideChoice(reports);
        distant(reports, distantMs).forEach(node -> suspects.putIfAbsent(node, new Suspicion(Symptom.DISTANT, ROUNDS)));
        suspectedRounds.keySet().retainAll(suspects.keySet());
        named.keySet().retainAll(suspects.keySet());
        suspects.forEach((node, suspicion) -> {
            final int rounds = Math.min(suspectedRounds.getOrDefault(node, 0) + 1, ROUNDS_FOR_ONE_PATH);
            suspectedRounds.put(node, rounds);
            if (rounds >= suspicion.roundsNeeded) {
                RareBranch.SURVEY_NAMES_END_OF_ONE_PATH.reachIf(suspicion.roundsNeeded == ROUNDS_FOR_ONE_PATH);
                RareBranch.SURVEY_NAMES_DISTANT_NODE.reachIf(suspicion.symptom == Symptom.DISTANT);
                named.put(node, suspicion.symptom);
            }
        });
    }

    /** Those that {@link RingChoice} would leave out. If only their ids decide between two, both are suspected. */
    private SortedMap<NodeId, Suspicion> outsideChoice(final SortedMap<NodeId, Trial> reports) {
        final List<RingChoice.Fault> faults = new ArrayList<>();
        final TreeMap<NodeId, Symptom> ends = new TreeMap<>();
        reports.forEach((witness, report) -> report.notes().stream()
                .filter(note -> members.contains(note.node()))
                .forEach(note -> note.fault().ifPresent(symptom -> {
                    faults.add(new RingChoice.Fault(witness, note.node(), true));
                    ends.putIfAbsent(witness, symptom);
                    ends.putIfAbsent(note.node(), symptom);
                })));
        final TreeMap<NodeId, Suspicion> suspects = new TreeMap<>();
        if (!faults.isEmpty()) {
            final NodeSet lower = RingChoice.of(members.asList(), members, faults, _ -> true);
            final NodeSet higher = RingChoice.of(members.asList().reversed(), members, faults, _ -> true);
            members.minus(lower.and(higher))
                    .forEach(node -> suspects.put(
                            node,
                            new Suspicion(
                                    ends.get(node), lower.plus(higher).contains(node) ? ROUNDS_FOR_ONE_PATH : ROUNDS)));
        }
        return suspects;
    }

    private List<NodeId> distant(final SortedMap<NodeId, Trial> reports, final long distantMs) {
        final int[] knownMs = reports.values().stream()
                .mapToInt(Trial::distanceMs)
                .filter(ms -> ms > 0)
                .sorted()
                .toArray();
        if (2 * knownMs.length <= members.size()) {
            return List.of();
        }
        // A majority of the members is at most this far away.
        final long limitMs = Math.max(distantMs, (long) DISTANT_FACTOR * knownMs[members.size() / 2]);
        return reports.values().stream()
                .filter(report -> report.distanceMs() > limitMs)
                .map(Trial::sender)
                .toList();
    }

    List<SickNode> sickNodes() {
        final List<SickNode> sick = new ArrayList<>();
        named.forEach((node, symptom) -> sick.add(new SickNode(node, symptom)));
        return sick;
    }
}
