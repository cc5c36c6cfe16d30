/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Takes ever more locks, or waits ever more often for the same one. */
final class LockFiller implements Filler {
    /** Each table has room for only so many pending calls. */
    private static final int TABLES = 2;

    private final Input input;
    private final int self;
    private final List<Locks> tables;
    private final Queue<Locks.Held> held = new ConcurrentLinkedQueue<>();
    private volatile boolean isEmptying;

    LockFiller(final Input input, final EmbeddedNode node) {
        this.input = input;
        self = node.totemic().self().value();
        tables = IntStream.range(0, TABLES)
                .mapToObj(i -> Locks.open(node.totemic(), input + " " + i))
                .toList();
    }

    @Override
    public long fill() throws InterruptedException {
        final AtomicBoolean isFull = new AtomicBoolean();
        final AtomicLong refused = new AtomicLong();
        int number = 0;
        for (; !isFull.get(); number++) {
            final String key = input == Input.WAITERS ? "one" : self + "/" + number + "k".repeat(input.keyPadding);
            final CompletionStage<Locks.Attempt> request =
                    tables.get(number % TABLES).acquire(key, LockTable.Mode.EXCLUSIVE, Duration.ofHours(1));
            request.thenAccept(attempt -> {
                if (attempt instanceof Locks.NotHeld notHeld) {
                    refused.incrementAndGet();
                    isFull.compareAndSet(false, notHeld.explanation().contains("budget"));
                } else {
                    held.add((Locks.Held) attempt);
                    releaseIfEmptying();
                }
            });
            if (number % 1_000 == 0 || request.toCompletableFuture().isDone()) {
                Thread.sleep(PAUSE_MS);
            }
        }
        return number - refused.get();
    }

    private void releaseIfEmptying() {
        for (Locks.Held next = isEmptying ? held.poll() : null; next != null; next = held.poll()) {
            next.close();
        }
    }

    @Override
    public void empty() {
        isEmptying = true;
        releaseIfEmptying();
    }
}
