/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides from the reports of a {@link Survey} which members are sick: those at which most faulty paths end, and those
 * that are far from the rest. A path has two ends, and reports arrive one by one, so a suspicion must last.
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
        final SortedMap<NodeId, Suspicion> suspects = endsOfFaultyPaths(reports);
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

    /** Takes the members with the most faulty paths, then does the same for the paths that these do not explain. */
    private SortedMap<NodeId, Suspicion> endsOfFaultyPaths(final SortedMap<NodeId, Trial> reports) {
        final TreeMap<NodeId, TreeMap<NodeId, Symptom>> paths = new TreeMap<>();
        reports.forEach((witness, report) -> {
            for (final Trial.Note note : report.notes()) {
                if (note.fault().isPresent()
                        && members.contains(note.node())
                        && !note.node().equals(witness)) {
                    final Symptom fault = note.fault().get();
                    paths.computeIfAbsent(witness, any -> new TreeMap<>()).putIfAbsent(note.node(), fault);
                    paths.computeIfAbsent(note.node(), any -> new TreeMap<>()).putIfAbsent(witness, fault);
                }
            }
        });
        final TreeMap<NodeId, Suspicion> suspects = new TreeMap<>();
        while (!paths.isEmpty()) {
            final int most = paths.values().stream().mapToInt(Map::size).max().orElseThrow();
            paths.forEach((node, ofNode) -> {
                if (ofNode.size() == most) {
                    final int rounds = most == 1 ? ROUNDS_FOR_ONE_PATH : ROUNDS;
                    suspects.put(node, new Suspicion(ofNode.firstEntry().getValue(), rounds));
                }
            });
            paths.keySet().removeAll(suspects.keySet());
            paths.values().forEach(ofNode -> ofNode.keySet().removeAll(suspects.keySet()));
            paths.values().removeIf(Map::isEmpty);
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
