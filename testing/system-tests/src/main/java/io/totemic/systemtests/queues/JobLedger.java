/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.queues;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** What the workers have reported of jobs and of the timer. Their reports may come in any order. */
final class JobLedger {
    static final long PERIOD_MS = 1_000;

    private record Moment(String token, long atNs) {}

    private final Set<Long> confirmed = new HashSet<>();
    private final Set<Long> done = new HashSet<>();
    private final Map<String, List<Moment>> begun = new HashMap<>();
    private final Map<String, Moment> acknowledged = new HashMap<>();
    private final TreeMap<Long, Long> skippedByDueMs = new TreeMap<>();
    private long early;

    void add(final NodeProcess.Line line) {
        switch (line.word()) {
            case "PUT" -> confirmed.add(line.number(0));
            case "DONE" -> done.add(line.number(0));
            case "BEGUN" ->
                begun.computeIfAbsent(nameIn(line), first -> new ArrayList<>(1)).add(momentIn(line));
            case "ACKNOWLEDGED" ->
                acknowledged.merge(
                        nameIn(line), momentIn(line), BinaryOperator.minBy(Comparator.comparing(Moment::token)));
            case "FIRED" -> {
                skippedByDueMs.merge(line.number(0), line.number(1), Math::max);
                early += line.number(2) < line.number(0) + line.number(1) * PERIOD_MS ? 1 : 0;
            }
            default -> {
                // The scenario has read the answers to its commands.
            }
        }
    }

    private static String nameIn(final NodeProcess.Line line) {
        return line.text(0) + " " + line.text(1);
    }

    private static Moment momentIn(final NodeProcess.Line line) {
        return new Moment(line.text(2), line.number(3));
    }

    int confirmed() {
        return confirmed.size();
    }

    boolean hasFiredAfter(final long timeMs) {
        return skippedByDueMs.higherKey(timeMs) != null;
    }

    List<Long> undone() {
        return confirmed.stream().filter(job -> !done.contains(job)).toList();
    }

    /** Jobs and occurrences that were begun after their acknowledgement, by token or by the clock. */
    List<String> revived() {
        return acknowledged.entrySet().stream()
                .filter(end -> begun.get(end.getKey()).stream()
                        .anyMatch(run ->
                                run.token.compareTo(end.getValue().token) > 0 || run.atNs - end.getValue().atNs > 0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Jobs and occurrences that were begun twice under one claim. */
    List<String> doubled() {
        return begun.entrySet().stream()
                .filter(runs ->
                        runs.getValue().stream().map(Moment::token).distinct().count()
                                < runs.getValue().size())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Runs of the timer whose successor is not the first occurrence after those that they declared as skipped. */
    List<Long> miscounted() {
        return skippedByDueMs.headMap(skippedByDueMs.lastKey()).keySet().stream()
                .filter(dueMs -> skippedByDueMs.higherKey(dueMs) != dueMs + (skippedByDueMs.get(dueMs) + 1) * PERIOD_MS)
                .toList();
    }

    void claimAll(final Report report) {
        final long repeated =
                begun.values().stream().filter(runs -> runs.size() > 1).count();
        final long skipped =
                skippedByDueMs.values().stream().mapToLong(Long::longValue).sum();
        claimNone(report, undone(), "each of " + confirmed.size() + " confirmed jobs was done");
        report.claim(
                2 * acknowledged.size() > confirmed.size(), "workers saw %d acknowledgements", acknowledged.size());
        claimNone(report, revived(), "no job and no occurrence was begun after its acknowledgement");
        claimNone(report, doubled(), repeated + " were begun more than once, each time with another token");
        claimNone(
                report,
                miscounted(),
                "the timer fired for " + skippedByDueMs.size() + " occurrences, and declared the other " + skipped);
        report.claim(early == 0, "%d runs of the timer were early, or skipped an occurrence of the future", early);
    }

    private static void claimNone(final Report report, final List<?> exceptions, final String rule) {
        report.claim(
                exceptions.isEmpty(),
                "%s%s",
                rule,
                exceptions.isEmpty() ? "" : ", except " + exceptions.size() + ", such as " + exceptions.get(0));
    }
}
