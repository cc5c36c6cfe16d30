/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

import io.totemic.client.Coordinator;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.SharedMap;
import io.totemic.map.Transaction;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** The calls of a node or a client. The first byte of a value names its caller. */
final class ServiceCalls {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ACCOUNTS = 1_000;

    private final Coordinator coordinator;
    private final SharedMap<String, byte[]> map;
    private final SharedMap<Integer, Long> balances;
    private final WorkQueue<byte[]> queue;
    private final Topic<byte[]> topic;
    private final Map<Byte, CompletableFuture<Void>> arrivals = new ConcurrentHashMap<>();

    ServiceCalls(final Coordinator coordinator) {
        this.coordinator = coordinator;
        map = coordinator.map("java-map", String.class, byte[].class);
        balances = coordinator.store("java-bank").map("balances", Integer.class, Long.class);
        queue = coordinator.queue("java-queue", byte[].class);
        topic = coordinator.topic("java-topic", byte[].class);
        queue.consume(Load.CALLERS_MAX, job -> onArrival(job.value()));
        topic.subscribe(
                From.after(topic.lastPlace().toCompletableFuture().join()),
                "",
                (place, key, value) -> onArrival(value));
    }

    void callAndWait(final Load load, final int caller) {
        if (load.service() == Service.LOCK) {
            final Lock lock = coordinator.lock("java-" + caller);
            lock.lock();
            try {
                // Only the lock is timed.
            } finally {
                lock.unlock();
            }
        } else if (load.service() == Service.TRANSFER) {
            final List<Integer> accounts = twoAccounts();
            balances.transactAndWait(tx -> transfer(tx, accounts));
        } else {
            call(load, caller).toCompletableFuture().join();
        }
    }

    CompletionStage<?> call(final Load load, final int caller) {
        final byte[] value = new byte[Math.max(1, load.bytes())];
        value[0] = (byte) caller;
        return switch (load.service()) {
            case MAP -> map.put("key-" + caller, value);
            case LOCK ->
                coordinator
                        .acquire("java-" + caller, Mode.EXCLUSIVE, TIMEOUT)
                        .thenCompose(attempt -> ((Locks.Held) attempt).release());
            case QUEUE -> untilArrival(value, () -> queue.put(value));
            case TOPIC -> untilArrival(value, () -> topic.publish("key", value));
            case TRANSFER -> {
                final List<Integer> accounts = twoAccounts();
                yield balances.transact(tx -> transfer(tx, accounts));
            }
        };
    }

    private static List<Integer> twoAccounts() {
        return ThreadLocalRandom.current()
                .ints(0, ACCOUNTS)
                .distinct()
                .limit(2)
                .boxed()
                .toList();
    }

    private long transfer(final Transaction tx, final List<Integer> accounts) {
        final Map<Integer, Long> both = balances.getAll(tx, accounts);
        final long left = both.getOrDefault(accounts.getFirst(), 0L) - 1;
        balances.put(tx, accounts.getFirst(), left);
        balances.put(tx, accounts.getLast(), both.getOrDefault(accounts.getLast(), 0L) + 1);
        return left;
    }

    private CompletionStage<?> untilArrival(final byte[] value, final Supplier<CompletionStage<?>> send) {
        final CompletableFuture<Void> arrival = new CompletableFuture<>();
        arrivals.put(value[0], arrival);
        return send.get().thenCompose(sent -> arrival);
    }

    private void onArrival(final byte[] value) {
        arrivals.get(value[0]).complete(null);
    }
}
