/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Lets the states of a node take turns at work whose memory grows with the state: loading a file, decoding a snapshot,
 * and encoding into one array. Tasks run side by side while their bytes fit into the limit, and a larger one runs
 * alone. A task that shows no progress loses its turn, so that it keeps nobody waiting. Safe from any thread.
 */
@InternalApi
public final class HeavyWork {

    /** A task loses its turn after this time without progress, or at most twice that. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Smaller tasks never wait: the number of threads bounds their memory. */
    private static final long LIGHT_BYTES = 256 * 1024;

    /** The turn of one task. */
    public final class Permit implements AutoCloseable {
        private final CompletableFuture<Void> granted = new CompletableFuture<>();
        private final Executor afterPatience;
        private long bytes;
        private volatile boolean hasProgressed = true;

        private Permit(final Executor afterPatience) {
            this.afterPatience = afterPatience;
        }

        /** Completes when a task with so many bytes may begin. Call it once. */
        public CompletableFuture<Void> ask(final long taskBytes) {
            if (taskBytes <= LIGHT_BYTES) {
                granted.complete(null);
            } else {
                change(() -> {
                    bytes = taskBytes;
                    waiting.addLast(this);
                });
            }
            return granted;
        }

        public void onProgress() {
            hasProgressed = true;
        }

        /** The task is over, or no longer wanted. Whatever still waits for the turn continues, and finds that out. */
        @Override
        public void close() {
            change(() -> {
                waiting.remove(this);
                running.remove(this);
            });
            granted.complete(null);
        }
    }

    private final long limitBytes;
    private final ArrayDeque<Permit> waiting = new ArrayDeque<>();
    private final List<Permit> running = new ArrayList<>();
    private boolean isCheckDue;

    HeavyWork(final long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** {@code afterPatience} runs its argument after {@link #PATIENCE}. */
    public Permit permit(final Executor afterPatience) {
        return new Permit(afterPatience);
    }

    private void change(final Runnable change) {
        final List<Permit> begun = new ArrayList<>();
        Executor timer = null;
        synchronized (this) {
            change.run();
            while (!waiting.isEmpty() && fits(waiting.getFirst())) {
                running.add(waiting.getFirst());
                begun.add(waiting.removeFirst());
            }
            if (!waiting.isEmpty() && !isCheckDue) {
                isCheckDue = true;
                timer = waiting.getFirst().afterPatience;
            }
        }
        begun.forEach(permit -> permit.granted.complete(null));
        if (timer != null) {
            timer.execute(() -> change(this::passOverIdle));
        }
    }

    private boolean fits(final Permit next) {
        return running.isEmpty()
                || running.stream().mapToLong(each -> each.bytes).sum() + next.bytes <= limitBytes;
    }

    private void passOverIdle() {
        isCheckDue = false;
        running.removeIf(permit -> !permit.hasProgressed);
        running.forEach(permit -> permit.hasProgressed = false);
    }
}
