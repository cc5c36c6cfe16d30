/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.Subscription;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.Job;
import io.totemic.queue.Redelivery;
import io.totemic.queue.Schedule;
import io.totemic.queue.TypedQueue;
import io.totemic.queue.WorkQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What one instance runs of the application that a {@link Deploy} replaces. With an odd seed, its rules for jobs are
 * the default ones, and its handlers give a bad job up. Otherwise the rules limit the attempts.
 */
final class Release implements PayloadCodec<String> {

    static final String BEAT = "beat";
    static final String RETIRED = "retired";
    static final Schedule NEW_BEAT = Schedule.every(Duration.ofSeconds(1));
    static final Duration OLD_PERIOD = Duration.ofSeconds(2);
    static final int SLOTS = 4;

    /** What a job asks of its handler. Its value begins with this name. */
    enum Kind {
        PLAIN,
        /** Lasts longer than a claim that is not renewed. */
        LONG,
        /** The old release cannot decode it. */
        NEW,
        /** Fails everywhere. */
        BAD,
        /** Ends the process of its handler. */
        FATAL;

        static Kind of(final String value) {
            return valueOf(value.substring(0, value.indexOf(' ')));
        }
    }

    /** What the handlers of all instances report. */
    static final class Reports {
        final Map<String, Integer> successes = new TreeMap<>();
        final TreeMap<Instant, Long> beats = new TreeMap<>();
        final List<String> mistakes = new ArrayList<>();
        int callsOfBroken;
    }

    private static final int ATTEMPTS = 5;
    private static final Duration LONG_WORK = Duration.ofSeconds(35);
    private static final Duration WORK_MAX = Duration.ofMillis(400);

    private record Running(String value, Duration end, CompletableFuture<Void> done) {}

    final Instance instance;
    final WorkQueue<String> jobs;
    final WorkQueue<String> timers;
    private final Stage stage;
    private final Reports reports;
    private final List<Running> running = new ArrayList<>();
    private final List<Subscription> consumers = new ArrayList<>();
    private boolean isNew;
    private boolean isBroken;

    Release(final Stage stage, final Instance instance, final Reports reports) {
        this.stage = stage;
        this.instance = instance;
        this.reports = reports;
        jobs = instance.queue("deployed jobs", this);
        timers = instance.queue("deployed timers");
    }

    @Override
    public byte[] encode(final String value) {
        return value.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String decode(final byte[] payload) {
        final String value = new String(payload, StandardCharsets.UTF_8);
        if (Kind.of(value) == Kind.NEW && !isNew) {
            throw new UnreadableMessageException("this release does not know such jobs", null);
        }
        return value;
    }

    boolean isNew() {
        return isNew;
    }

    boolean isBroken() {
        return isBroken;
    }

    /** The handlers of a broken instance throw at once, as without a database. */
    void start(final boolean asNew, final boolean asBroken) {
        isNew = asNew;
        isBroken = asBroken;
        final Map<String, Schedule> declared = isNew
                ? Map.of(BEAT, NEW_BEAT)
                : Map.of(BEAT, Schedule.every(OLD_PERIOD), RETIRED, Schedule.every(OLD_PERIOD));
        final Redelivery rules = hasDefaultRules() ? Redelivery.DEFAULT : Redelivery.DEFAULT.withMaxAttempts(ATTEMPTS);
        consumers.add(jobs.consumeAsync(SLOTS, rules, this::handle));
        consumers.add(((TypedQueue<String>) timers).consumeDeclared(declared, id -> id, 1, rules, job -> {
            if (!declared.containsKey(job.id())) {
                reports.mistakes.add("Declarations: " + instance + " gets " + job.id() + ", which it does not declare");
            } else if (job.id().equals(BEAT)) {
                reports.beats.put(job.due(), job.skipped());
            }
        }));
    }

    private boolean hasDefaultRules() {
        return stage.cluster().seed() % 2 != 0;
    }

    /** Completes when all handlers have ended. */
    CompletableFuture<Void> drain() {
        final CompletableFuture<?>[] ends = consumers.stream()
                .map(consumer -> consumer.closeAsync().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        consumers.clear();
        return CompletableFuture.allOf(ends);
    }

    private CompletionStage<?> handle(final Job<String> job) {
        reports.callsOfBroken += isBroken ? 1 : 0;
        if (hasDefaultRules() && Kind.of(job.value()) == Kind.BAD && job.attempt() >= ATTEMPTS) {
            throw new DoNotRetryException("planted");
        }
        if (isBroken || Kind.of(job.value()) == Kind.BAD) {
            throw new IllegalStateException("planted");
        }
        final Duration work = Kind.of(job.value()) == Kind.LONG ? LONG_WORK : stage.upTo(WORK_MAX);
        final CompletableFuture<Void> done = new CompletableFuture<>();
        running.add(new Running(job.value(), stage.now().plus(work), done));
        return done;
    }

    /** Ends the handlers whose time is over. Returns false if one of them has ended the process. */
    boolean step() {
        for (final Running job : List.copyOf(running)) {
            if (job.end.compareTo(stage.now()) <= 0) {
                if (Kind.of(job.value) == Kind.FATAL) {
                    return false;
                }
                running.remove(job);
                reports.successes.merge(job.value, 1, Integer::sum);
                job.done.complete(null);
            }
        }
        return true;
    }
}
