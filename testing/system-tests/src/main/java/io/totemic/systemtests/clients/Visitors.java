/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.async.DaemonThreads;
import io.totemic.async.Deadline;
import io.totemic.client.TotemicClient;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Lifetime;
import io.totemic.map.SharedMap;
import io.totemic.systemtests.harness.Child;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** A process of {@link ClientsScenario}. Each of its clients has its own session, connections and threads. */
public final class Visitors {
    private static final int LOCKS = 16;
    private static final int ARRIVAL_MS = 100;
    private static final int ARRIVAL_LIMIT_S = 60;
    private static final int STAY_MAX_MS = 30_000;
    private static final int PAUSE_MAX_MS = 2_000;
    private static final int HOLD_MS = 20;
    private static final int GREEDY_BYTES = 256 * 1024;
    private static final int GREEDY_WRITES_AT_ONCE = 8;

    private interface Visit {
        void make(TotemicClient client) throws InterruptedException;
    }

    private Visitors() {}

    public static void main(final String[] arguments) throws Exception {
        final List<String> servers = List.of(arguments);
        Child.obey(words -> {
            switch (words[0]) {
                case "VISIT" -> start(Integer.parseInt(words[1]), servers, Visitors::visit);
                case "FLOOD" -> start(Integer.parseInt(words[1]), servers, Visitors::flood);
                case "COUNT" -> {
                    try (TotemicClient client = Credentials.connect(servers)) {
                        Child.report("PRESENT " + presence(client).asMap().size());
                    }
                }
                default -> throw Child.unknown(words);
            }
        });
    }

    /**
     * Each client waits for the previous one to connect. Otherwise they pile up while a new JVM loads its classes, and
     * their handshakes, all at once and in interpreted code, starve the clients of the other processes for seconds.
     */
    private static void start(final int clients, final List<String> servers, final Visit visit)
            throws InterruptedException {
        for (int client = 0; client < clients; client++) {
            final CountDownLatch arrived = new CountDownLatch(1);
            new DaemonThreads("visitor")
                    .newThread(() -> repeat(servers, visit, arrived))
                    .start();
            Thread.sleep(ARRIVAL_MS);
            if (!arrived.await(ARRIVAL_LIMIT_S, TimeUnit.SECONDS)) {
                Child.report("FAILED a client has not connected within " + ARRIVAL_LIMIT_S + " s");
            }
        }
        Child.report("ARRIVED");
    }

    private static void repeat(final List<String> servers, final Visit visit, final CountDownLatch arrived) {
        while (true) {
            try (TotemicClient client = Credentials.connect(servers)) {
                Child.report("CAME");
                arrived.countDown();
                visit.make(client);
            } catch (final RuntimeException failure) {
                Child.report("FAILED " + failure);
            } catch (final InterruptedException ended) {
                return;
            }
        }
    }

    private static SharedMap<String, Long> presence(final TotemicClient client) {
        return client.map("presence", String.class, Long.class);
    }

    private static void visit(final TotemicClient client) throws InterruptedException {
        final ThreadLocalRandom random = ThreadLocalRandom.current();
        final String self = UUID.randomUUID().toString();
        final Deadline stay = Deadline.after(Duration.ofMillis(random.nextInt(STAY_MAX_MS)));
        presence(client).watch(self, entry -> {});
        presence(client).put(self, 1L, Lifetime.EPHEMERAL).toCompletableFuture().join();
        while (!stay.isOver()) {
            Thread.sleep(random.nextInt(PAUSE_MAX_MS));
            final Locks.Attempt attempt = client.acquire(
                            "lock-" + random.nextInt(LOCKS), Mode.EXCLUSIVE, Duration.ofSeconds(2))
                    .toCompletableFuture()
                    .join();
            if (attempt instanceof Locks.Held lock) {
                try (lock) {
                    hold(lock);
                }
            }
        }
    }

    /** Reports the whole lease first, which counts if this process is killed, and the true end before the release. */
    private static void hold(final Locks.Held lock) throws InterruptedException {
        final long fromNs = System.nanoTime();
        final long leaseNs = lock.remaining().toNanos();
        if (leaseNs > 0) {
            final String line = "HELD " + lock.key() + " " + lock.token().toSortableString() + " " + fromNs + " ";
            Child.report(line + (fromNs + leaseNs));
            Thread.sleep(HOLD_MS);
            final long nowNs = System.nanoTime();
            Child.report(line + (lock.isHeld() ? nowNs : Math.min(nowNs, fromNs + leaseNs)));
        }
    }

    private static void flood(final TotemicClient client) throws InterruptedException {
        final SharedMap<Integer, byte[]> map = client.map("flood", Integer.class, byte[].class);
        final byte[] value = new byte[GREEDY_BYTES];
        ThreadLocalRandom.current().nextBytes(value);
        final Semaphore room = new Semaphore(GREEDY_WRITES_AT_ONCE);
        for (int key = 0; ; key = (key + 1) % GREEDY_WRITES_AT_ONCE) {
            room.acquire();
            map.put(key, value).whenComplete((revision, failure) -> {
                Child.report(failure == null ? "WROTE" : "REFUSED");
                room.release();
            });
        }
    }
}
