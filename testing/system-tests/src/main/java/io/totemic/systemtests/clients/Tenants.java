/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.async.DaemonThreads;
import io.totemic.client.HeldLock;
import io.totemic.client.TotemicClient;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable.Mode;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.SharedMap;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Child;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** A process of {@link SessionsScenario}. Each of its clients leads, holds, consumes and counts until it is told to stop. */
public final class Tenants {

    private static final int COUNTERS = 10;
    private static final int PAUSE_MS = 1_000;
    private static final Redelivery PATIENT = Redelivery.DEFAULT.withAckWait(Duration.ofHours(1));

    private final List<String> servers;
    private final List<Thread> threads = new ArrayList<>();
    private final CompletableFuture<Void> stop = new CompletableFuture<>();

    private Tenants(final List<String> servers) {
        this.servers = servers;
    }

    public static void main(final String[] arguments) throws Exception {
        final Tenants tenants = new Tenants(List.of(arguments));
        Child.obey(words -> {
            switch (words[0]) {
                case "START" -> tenants.start(Integer.parseInt(words[1]));
                case "STOP" -> tenants.stop();
                case "SUM" -> tenants.sum();
                default -> throw Child.unknown(words);
            }
        });
    }

    private void start(final int clients) {
        for (int i = 0; i < clients; i++) {
            final TotemicClient client = Credentials.connect(servers);
            threads.add(new DaemonThreads("tenant").newThread(() -> {
                try (client) {
                    live(client, UUID.randomUUID().toString());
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
            final long sum = counters(client).values().stream().mapToLong(Long::longValue).sum();
            Child.report("SUM " + sum + " " + join(client.queue("jobs", String.class).counts()).ready());
        }
    }

    private static ConcurrentMap<String, Long> counters(final TotemicClient client) {
        return client.map("counters", String.class, Long.class).asMap();
    }

    private static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private void live(final TotemicClient client, final String self) throws InterruptedException {
        final Election election = client.election(self);
        final HeldLock lock = join(client.acquire(self, Mode.EXCLUSIVE, null)).orElseThrow();
        final SharedMap<String, Long> presence = client.map("presence", String.class, Long.class);
        final Place entry = join(presence.put(self, 1L, Lifetime.EPHEMERAL));
        final WorkQueue<String> longJobs = client.queue("long jobs", String.class);
        final WorkQueue<String> jobs = client.queue("jobs", String.class);
        longJobs.consumeAsync(1, PATIENT, job -> {
            Child.report("BEGUN " + job.value());
            return stop;
        });
        jobs.consume(1, PATIENT, job -> Child.report("BEGUN " + job.value()));
        join(longJobs.put(self));
        Child.report("PUT");
        while (!election.isLeader()) {
            Thread.sleep(PAUSE_MS / 10);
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
            Thread.sleep(ThreadLocalRandom.current().nextInt(2 * PAUSE_MS));
            if (!election.token().equals(term)) {
                Child.report("FAILED the leader of term " + term + " now has " + election.token());
            }
        }
        if (!join(presence.get(self)).map(Entry::version).equals(Optional.of(entry))) {
            Child.report("FAILED an ephemeral entry has vanished");
        }
        lock.close();
    }
}
