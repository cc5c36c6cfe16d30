/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.async.DaemonThreads;
import io.totemic.client.TotemicClient;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.FencedMap;
import io.totemic.queue.JobCounts;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Child;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A process of {@link Rivals}. It takes turns with others at one lock and one office, and shares a queue with them. */
public final class Rival {
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int POLL_MS = 20;

    private interface Step {
        void run() throws InterruptedException;
    }

    private final TotemicClient client;
    private final WorkQueue<String> jobs;
    private volatile boolean isStopped;

    private Rival(final TotemicClient client) {
        this.client = client;
        jobs = client.queue("shared", String.class);
    }

    public static void main(final String[] arguments) throws Exception {
        try (TotemicClient client = Credentials.connect(List.of(arguments))) {
            new Rival(client).run();
        }
    }

    private void run() throws Exception {
        jobs.consume(1, Redelivery.DEFAULT.withAckWait(Duration.ofHours(1)), job -> {
            Child.report("WORKED " + job.value() + " Java");
            Thread.sleep(1_000);
        });
        final List<Thread> threads = Stream.<Step>of(this::count, this::lead, this::produce)
                .map(step -> new DaemonThreads("rival").newThread(() -> repeat(step)))
                .toList();
        threads.forEach(Thread::start);
        Child.report("SETTLED");
        Child.obey(words -> {
            if (words[0].equals("DRAIN")) {
                drain();
                return;
            }
            isStopped = true;
            for (final Thread thread : threads) {
                thread.join();
            }
            Child.report("STOPPED");
        });
    }

    private void drain() throws InterruptedException {
        while (!jobs.counts().toCompletableFuture().join().equals(new JobCounts(0, 0, 0, 0))) {
            Thread.sleep(10 * POLL_MS);
        }
        Child.report("DRAINED");
    }

    private void repeat(final Step step) {
        try {
            while (!isStopped) {
                step.run();
            }
        } catch (final RuntimeException | InterruptedException failure) {
            Child.report("FAILED Java: " + failure);
        }
    }

    private void count() throws InterruptedException {
        try (Locks.Held lock = (Locks.Held) client.acquire("shared-lock", Mode.EXCLUSIVE, null)
                .toCompletableFuture()
                .join()) {
            final FencedMap<String, Long> counter =
                    client.map("shared", String.class, Long.class).fencedBy("shared-lock", lock.token());
            final long value = counter.get("count")
                            .toCompletableFuture()
                            .join()
                            .map(Entry::value)
                            .orElse(0L)
                    + 1;
            counter.put("count", value).toCompletableFuture().join();
            Child.report("RAISED " + value);
            hold("shared-lock", lock.token(), lock::isHeld);
        }
    }

    private void lead() throws InterruptedException {
        try (Election election = client.election("shared-office")) {
            Optional<Place> term = election.token();
            for (; term.isEmpty(); term = election.token()) {
                Thread.sleep(POLL_MS);
            }
            final Optional<Place> own = term;
            hold("shared-office", own.get(), () -> election.token().equals(own));
        }
    }

    /** The clock is read before the lock is asked, so the lock was certainly held until the time that is reported. */
    private static void hold(final String key, final Place token, final BooleanSupplier isHeld)
            throws InterruptedException {
        final long beganNs = System.nanoTime();
        long untilNs = beganNs;
        for (long nowNs = beganNs; nowNs - beganNs < TURN_NS && isHeld.getAsBoolean(); nowNs = System.nanoTime()) {
            untilNs = nowNs;
            Thread.sleep(POLL_MS);
        }
        Child.report("HELD " + key + " " + token.toSortableString() + " " + beganNs + " " + untilNs + " Java");
    }

    private void produce() throws InterruptedException {
        jobs.put("Java/" + System.nanoTime()).toCompletableFuture().join();
        Child.report("OFFERED");
        Thread.sleep(2_000);
    }
}
