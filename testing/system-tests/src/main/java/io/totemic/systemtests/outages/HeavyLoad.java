/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.ByteGroup;
import io.totemic.Totemic;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** What a member of {@link SteadyScenario} does to keep its node busy. */
final class HeavyLoad {
    static final int LARGE_MAP_BYTES = 64 * 1024 * 1024;
    private static final int BYTES = 1024;
    private static final int IN_FLIGHT = 2048;
    private static final int MESSAGES_PER_WRITE = 32;

    private final Totemic totemic;
    private ReplicatedMap<Integer, byte[]> large;

    HeavyLoad(final Totemic totemic) {
        this.totemic = totemic;
    }

    /** Multicasts, and writes to the map, as fast as the ring takes it. Returns the number of calls that succeeded. */
    long saturate(final ReplicatedMap<String, byte[]> map, final Duration duration) throws InterruptedException {
        final ByteGroup group = totemic.joinBytes("flood", events -> {}, Runnable::run, 0)
                .toCompletableFuture()
                .join();
        final long endNs = System.nanoTime() + duration.toNanos();
        final long done = callWhile(
                number -> System.nanoTime() - endNs < 0,
                number -> number % MESSAGES_PER_WRITE == 0
                        ? map.put("flood", new byte[BYTES]).thenApply(version -> true)
                        : group.offer(new byte[BYTES], SendOptions.AGREED.awaitingDelivery())
                                .thenApply(SendResult::isAccepted));
        group.leave().toCompletableFuture().join();
        return done;
    }

    /** Drops the replica of this node, and starts an empty one. Returns the bytes of the values that it receives. */
    long reopenLargeMap() {
        if (large != null) {
            large.closeAsync().toCompletableFuture().join();
        }
        large = ReplicatedMap.open(
                totemic,
                "large",
                MapSettings.ofInMemory(Integer.class, byte[].class)
                        .withLimitBytes(2L * LARGE_MAP_BYTES)
                        .withTimeout(Duration.ofMinutes(2)));
        return (long) large.read().toCompletableFuture().join().size() * BYTES;
    }

    /** Returns the number of entries written. */
    long fillLargeMap() throws InterruptedException {
        return callWhile(
                key -> key < LARGE_MAP_BYTES / BYTES,
                key -> large.put(key, new byte[BYTES]).thenApply(version -> true));
    }

    private static long callWhile(final IntPredicate isWanted, final IntFunction<CompletionStage<Boolean>> call)
            throws InterruptedException {
        final Semaphore room = new Semaphore(IN_FLIGHT);
        final AtomicLong done = new AtomicLong();
        for (int number = 0; isWanted.test(number); number++) {
            room.acquire();
            call.apply(number).whenComplete((isDone, failure) -> {
                done.addAndGet(failure == null && isDone ? 1 : 0);
                room.release();
            });
        }
        room.acquire(IN_FLIGHT);
        return done.get();
    }
}
