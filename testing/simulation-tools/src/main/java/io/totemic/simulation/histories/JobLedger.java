/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.queue.DeadJob;
import io.totemic.queue.Job;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What the users of a queue have seen, and the checks of its guarantees Q1 to Q6. Each job has a value of its own. */
final class JobLedger {

    static final int MAX_ATTEMPTS = 3;

    /** Two seconds for the ticks, and some messages. */
    private static final Duration LATE_MAX = Duration.ofMillis(2_300);

    /** What a job asks of its handlers. */
    enum Kind {
        PLAIN,
        FAILS_ONCE,
        POISON,
        HANGS_ONCE,
        EXTENDS,
        DELAYED,
        TIMED
    }

    static final class Entry {
        final String value;
        final Kind kind;
        final Instant notBefore;
        final TreeMap<Place, Instant> deliveries = new TreeMap<>();
        String id;
        Place place;
        Place acknowledged;
        boolean isConfirmed;
        boolean isRefused;
        boolean isDone;
        boolean mayBeCancelled;

        Entry(final String value, final Kind kind, final Instant notBefore) {
            this.value = value;
            this.kind = kind;
            this.notBefore = notBefore;
        }
    }

    private final Consumer<String> mistake;
    private final Map<String, Entry> byValue = new LinkedHashMap<>();
    private final Set<String> takenIds = new HashSet<>();

    JobLedger(final Consumer<String> mistake) {
        this.mistake = mistake;
    }

    Entry add(final Kind kind, final Instant notBefore) {
        final Entry entry = new Entry(kind + " " + byValue.size(), kind, notBefore);
        byValue.put(entry.value, entry);
        return entry;
    }

    private void require(final boolean holds, final String check, final Entry job, final String otherwise) {
        if (!holds) {
            mistake.accept(check + ": job " + job.value + " " + otherwise);
        }
    }

    /** A put has added a job that never ends. */
    void onIdTaken(final String id) {
        if (!takenIds.add(id)) {
            mistake.accept("Q4 OneId: two puts have added the job " + id);
        }
    }

    Entry onDelivered(final Job<String> job, final Instant now) {
        final Entry entry = byValue.get(job.value());
        require(entry.id == null || entry.id.equals(job.id()), "Q3 Once", entry, "is in the queue twice");
        require(
                entry.deliveries.put(job.token(), now) == null,
                "Q2 OneClaim",
                entry,
                "was delivered twice with one token");
        require(job.attempt() <= MAX_ATTEMPTS, "Q5 Attempts", entry, "has had too many attempts");
        require(!now.isBefore(entry.notBefore), "Q6 NeverEarly", entry, "was delivered before it was due");
        entry.id = job.id();
        job.whenAcknowledged().thenRun(() -> {
            require(entry.acknowledged == null, "Q2 OneClaim", entry, "was acknowledged twice");
            entry.acknowledged = job.token();
        });
        return entry;
    }

    /** For a time without faults, in which each claim has reached its handler. */
    void checkCalm(final Instant now, final Duration backoff) {
        final TreeMap<Place, Place> firstTokens = new TreeMap<>();
        for (final Entry job : byValue.values()) {
            final List<Instant> times = List.copyOf(job.deliveries.values());
            if (job.kind == Kind.PLAIN && job.place != null && !times.isEmpty()) {
                firstTokens.put(job.place, job.deliveries.firstKey());
            }
            if (job.kind == Kind.FAILS_ONCE && times.size() > 1) {
                require(
                        !times.get(1).isBefore(times.get(0).plus(backoff)),
                        "Q5 Backoff",
                        job,
                        "has come back too soon");
            }
            if ((job.kind == Kind.DELAYED || job.kind == Kind.TIMED) && !job.mayBeCancelled) {
                require(
                        (times.isEmpty() ? now : times.get(0)).isBefore(job.notBefore.plus(LATE_MAX)),
                        "Q6 InTime",
                        job,
                        "is late");
            }
        }
        if (!List.copyOf(firstTokens.values())
                .equals(firstTokens.values().stream().sorted().toList())) {
            mistake.accept("Q3 Order: a job was claimed before an earlier one");
        }
    }

    /** When only these dead jobs are left. */
    void checkEnd(final List<DeadJob<String>> dead) {
        final Map<String, Integer> attempts = new HashMap<>();
        dead.forEach(job -> attempts.put(job.value(), job.attempts()));
        for (final Entry job : byValue.values()) {
            final boolean isDead = attempts.containsKey(job.value);
            require(!job.isConfirmed || job.isDone || isDead || job.mayBeCancelled, "Q1 AtLeastOnce", job, "is lost");
            require(
                    !job.isRefused || (job.deliveries.isEmpty() && !isDead),
                    "Q1 NotInvented",
                    job,
                    "was refused, and added");
            require(
                    job.acknowledged == null || (!isDead && job.acknowledged.equals(job.deliveries.lastKey())),
                    "Q2 OneClaim",
                    job,
                    "has had a later claim than the one that was acknowledged");
            require(!isDead || attempts.get(job.value) == MAX_ATTEMPTS, "Q5 Attempts", job, "is dead too soon");
        }
    }
}
