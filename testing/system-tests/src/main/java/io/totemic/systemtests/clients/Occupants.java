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
import io.totemic.map.Lifetime;
import io.totemic.map.SharedMap;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Child;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A process of {@link SessionsScenario}. Each of its clients leads or waits to, holds, consumes and counts until it is
 * told to stop.
 */
public final class Occupants {

    private static final int COUNTERS = 10;
    private static final int ELECTIONS = 5;
    private static final int POLL_MS = 100;

    /** Keepers and clients share the machine, and a keeper that starts needs most of a core for itself. */
    private static final int PAUSE_MAX_MS = 8_000;

    private static final Redelivery PATIENT = Redelivery.DEFAULT.withAckWait(Duration.ofHours(1));

    private final List<String> servers;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> stop = new CompletableFuture<>();

    private Occupants(final List<String> servers) {
        this.servers = servers;
    }

    public static void main(final String[] arguments) throws Exception {
        final Occupants occupants = new Occupants(List.of(arguments));
        Child.obeyAndEnd(words -> {
            switch (words[0]) {
                case "START" -> occupants.start(Integer.parseInt(words[1]));
                case "STOP" -> occupants.stop();
                case "SUM" -> occupants.sum();
                default -> throw Child.unknown(words);
            }
        });
    }

    private void start(final int clients) {
        for (int i = 0; i < clients; i++) {
            final TotemicClient client = Credentials.builder(servers)
                    .name(UUID.randomUUID().toString())
                    .connect();
            threads.add(new DaemonThreads("occupant").newThread(() -> {
                try (client) {
                    live(client, client.name());
                } catch (final RuntimeException | InterruptedException failure) {
                    Child.report("FAILED " + failure);
                }
            }));
            threads.get(i).start();
        }
    }

    private void stop() throws InterruptedException {
        stop.complete(null);
        for (final Thread thread : threads) {
            thread.join();
        }
        Child.report("STOPPED");
    }

    private void sum() {
        try (TotemicClient client = Credentials.connect(servers)) {
            final long sum = counters(client).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            Child.report("SUM " + sum + " "
                    + join(client.queue("jobs", String.class).counts()).ready());
        }
    }

    private static ConcurrentMap<String, Long> counters(final TotemicClient client) {
        return client.map("counters", String.class, Long.class).asMap();
    }

    private static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private void live(final TotemicClient client, final String self) throws InterruptedException {
        final String office = "office " + threads.indexOf(Thread.currentThread()) % ELECTIONS + " of "
                + ProcessHandle.current().pid();
        final Election election = client.election(office);
        final Locks.Held lock = (Locks.Held) join(client.acquire(self, Mode.EXCLUSIVE, null));
        final SharedMap<String, Long> presence = client.map("presence", String.class, Long.class);
        final Place entry = join(presence.put(self, 1L, Lifetime.EPHEMERAL));
        final WorkQueue<String> jobs = client.queue("jobs", String.class);
        // The first job of each client runs through all faults.
        jobs.consumeAsync(2, PATIENT, job -> {
            Child.report("BEGUN " + job.value());
            return job.value().contains("/") ? CompletableFuture.completedFuture(null) : stop;
        });
        join(jobs.put(self));
        Child.report("PUT");
        while (!election.isLeader()
                && client.leaderOf(office)
                        .filter(leader -> !leader.name().equals(self))
                        .isEmpty()) {
            Thread.sleep(POLL_MS);
        }
        final Optional<Place> term = election.token();
        // The lock has the same heartbeats as the office, and tells of even the shortest gap.
        lock.whenSuspended().thenRun(() -> {
            if (!stop.isDone()) {
                Child.report("FAILED a lock was suspended: " + lock.trouble().orElse(""));
            }
        });
        Child.report("SETTLED");
        for (int round = 0; !stop.isDone(); round++) {
            final long beganNs = System.nanoTime();
            counters(client).merge("counter " + ThreadLocalRandom.current().nextInt(COUNTERS), 1L, Long::sum);
            Child.report("COUNTED " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs));
            join(jobs.put(self + "/" + round));
            Child.report("PUT");
            Thread.sleep(ThreadLocalRandom.current().nextInt(PAUSE_MAX_MS));
            if (!election.token().equals(term) && !stop.isDone()) {
                Child.report("FAILED the leader of term " + term + " now has " + election.token());
            }
        }
        if (!join(presence.get(self)).map(Entry::version).equals(Optional.of(entry))) {
            Child.report("FAILED an ephemeral entry has vanished");
        }
        lock.close();
    }
}
