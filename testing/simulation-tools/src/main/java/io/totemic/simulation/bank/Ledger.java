/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The transactions from the first start of a cluster, or from a restore, and the verdict on them. Its clock counts
 * calls, runs and answers, so that no two of them are simultaneous.
 */
final class Ledger {

    /**
     * What the cluster has in the end. Runs are given by their numbers.
     *
     * @param journal has an entry from each run that has written, with its version
     */
    record Evidence(SortedMap<Long, Place> journal, List<Long> jobs, List<Long> events) {}

    /** What a restored backup has brought along. Several entries are possible if a round had no certain order. */
    private record Heritage(Set<Long> journal, List<Long> sent, List<SortedMap<String, Object>> entries) {}

    private final AtomicLong clock;
    private final Heritage heritage;
    private final List<Call> calls = new ArrayList<>();
    private final Map<Long, Run> runs = new LinkedHashMap<>();
    private final Map<Run, Place> commits = new LinkedHashMap<>();
    private NavigableMap<Place, List<SortedMap<String, Object>>> moments;
    private List<Run> sent;

    /** For an empty store. */
    Ledger() {
        this(new AtomicLong(), new Heritage(Set.of(), List.of(), List.of(new TreeMap<>())));
    }

    private Ledger(final AtomicLong clock, final Heritage heritage) {
        this.clock = clock;
        this.heritage = heritage;
    }

    long now() {
        return clock.incrementAndGet();
    }

    Call onCalled(final String process, final String what) {
        calls.add(new Call(process, what, now()));
        return calls.getLast();
    }

    Run onRun(final Call call) {
        final Run run = new Run(call, now());
        call.runs.add(run);
        runs.put(run.number, run);
        return run;
    }

    void onAnswered(final Call call, final Call.Outcome outcome) {
        call.end(outcome, now());
    }

    /**
     * Judges all calls so far. Call it once.
     *
     * @throws Violation for the first mistake
     */
    void check(final Evidence evidence) {
        findCommits(evidence.journal);
        final List<Run> counting = Stream.concat(
                        commits.keySet().stream(),
                        calls.stream().filter(Call::isConfirmed).map(call -> call.runs.getLast()))
                .distinct()
                .toList();
        moments = new SerialOrder("Serialisability", counting, commits, List.of()).search(heritage.entries);
        checkMoments(Set.copyOf(counting));
        checkOnce("Jobs", evidence.jobs);
        checkOnce("Events", evidence.events);
        Violation.unless(
                evidence.jobs.equals(evidence.events), () -> "CommitOrder: jobs and events are in different orders");
        Violation.unless(
                evidence.events.subList(0, heritage.sent.size()).equals(heritage.sent),
                () -> "CommitOrder: the jobs and events of a backup have another order after its restore");
        sent = evidence.events.stream()
                .skip(heritage.sent.size())
                .map(runs::get)
                .toList();
        final var _ = new SerialOrder("CommitOrder", counting, commits, sent).search(heritage.entries);
    }

    private void findCommits(final SortedMap<Long, Place> journal) {
        Violation.unless(
                journal.keySet().containsAll(heritage.journal), () -> "Survival: a restored transaction is lost");
        final Set<Call> committed = new HashSet<>();
        journal.forEach((number, place) -> {
            if (!heritage.journal.contains(number)) {
                final Run run = runs.get(number);
                Violation.unless(run != null, () -> "Outcomes: run " + number + " of another life is committed");
                Violation.unless(committed.add(run.call), () -> "AtMostOnce: " + run + " is a second commit");
                Violation.unless(
                        run.call.outcome() == Call.Outcome.OPEN || isPromised(run),
                        () -> "Outcomes: " + run + " is committed, but its caller has heard otherwise");
                commits.put(run, place);
            }
        });
        for (final Run run : runs.values()) {
            Violation.unless(
                    !isPromised(run) || commits.containsKey(run), () -> "Survival: " + run + " is confirmed, but lost");
        }
    }

    private static boolean isPromised(final Run run) {
        return run.call.outcome() == Call.Outcome.RETURNED && run.equals(run.call.runs.getLast()) && run.hasWrites();
    }

    /** A run that does not count may see an old moment, and on top of it the runs with which it shares a round. */
    private void checkMoments(final Set<Run> counting) {
        final TreeMap<Long, Place> reachable = new TreeMap<>(Map.of(0L, Place.NONE));
        commits.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(commit ->
                        reachable.put(Math.max(reachable.lastKey(), commit.getKey().number), commit.getValue()));
        final Map<String, List<Run>> open = new HashMap<>();
        for (final Run run : runs.values()) {
            final List<Run> neighbours = open.computeIfAbsent(run.call.process, first -> new ArrayList<>());
            neighbours.removeIf(other -> other.call.answered() < run.number);
            final List<Access.Write> pending = neighbours.stream()
                    .filter(other -> !other.call.equals(run.call))
                    .flatMap(Run::writes)
                    .toList();
            final Place latest = reachable.lowerEntry(run.number).getValue();
            Violation.unless(
                    counting.contains(run) || fitsAnyMoment(run, latest, pending),
                    () -> "Moments: " + run + " fits no moment; at " + latest + " it "
                            + run.misfitOn(moments.get(latest).getFirst(), pending)
                                    .orElseThrow());
            neighbours.add(run);
        }
    }

    private boolean fitsAnyMoment(final Run run, final Place latest, final List<Access.Write> pending) {
        return moments.headMap(latest, true).reversed().values().stream()
                .flatMap(List::stream)
                .anyMatch(entries -> run.misfitOn(entries, pending).isEmpty());
    }

    private void checkOnce(final String check, final List<Long> found) {
        final Set<Long> owed = new HashSet<>(heritage.sent);
        commits.keySet().stream().filter(Run::sends).forEach(run -> owed.add(run.number));
        final Set<Long> seen = new HashSet<>();
        for (final long number : found) {
            Violation.unless(owed.contains(number), () -> check + ": " + nameOf(number) + " has one, but no commit");
            Violation.unless(seen.add(number), () -> check + ": " + nameOf(number) + " has two");
        }
        for (final long number : owed) {
            Violation.unless(seen.contains(number), () -> check + ": " + nameOf(number) + " is committed without one");
        }
    }

    private String nameOf(final long number) {
        return runs.containsKey(number) ? runs.get(number).toString() : "run " + number + " from before the restore";
    }

    /** How many runs have shared the commit of an earlier one. */
    long sharedCommits() {
        return commits.size() - commits.values().stream().distinct().count();
    }

    /** How many calls are committed although their callers do not know that. */
    long unknownCommits() {
        return commits.keySet().stream().filter(run -> !run.call.isConfirmed()).count();
    }

    /**
     * The ledger of a cluster that is restored from a backup of this one, which has been checked and is the first.
     *
     * @param began when the backup was requested
     * @param journal that of the restored cluster
     * @throws Violation unless the backup has the commits up to one moment after its request, and no others
     */
    Ledger restoredTo(final long began, final Set<Long> journal) {
        Place last = Place.NONE;
        for (final long number : journal) {
            final Place place = commits.get(runs.get(number));
            Violation.unless(place != null, () -> "Backups: one has " + nameOf(number) + ", which is not committed");
            last = place.compareTo(last) > 0 ? place : last;
        }
        for (final Map.Entry<Run, Place> commit : commits.entrySet()) {
            final Run run = commit.getKey();
            Violation.unless(
                    journal.contains(run.number) || (commit.getValue().compareTo(last) > 0 && run.call.over() > began),
                    () -> "Backups: one lacks " + run + ", which precedes its request or another of its commits");
        }
        final List<Long> kept =
                sent.stream().map(run -> run.number).filter(journal::contains).toList();
        return new Ledger(clock, new Heritage(Set.copyOf(journal), kept, moments.get(last)));
    }
}
