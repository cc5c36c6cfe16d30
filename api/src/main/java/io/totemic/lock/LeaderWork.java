/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.async.CalledWrites;
import io.totemic.async.Stay;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs the work of a leader for one term, on a thread that is interrupted at its end. Safe from any thread. */
final class LeaderWork {

    /** Null unless the work runs. The thread belongs to a pool, so it must not be interrupted at any other time. */
    private Thread thread;

    private LeaderWork() {}

    /** Completes when the work has returned, and its writes are over. */
    static CompletionStage<Void> start(final Candidate.Host host, final Office office, final Election.Work work) {
        final LeaderWork running = new LeaderWork();
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        host.handlers().execute(() -> {
            final var _ = CalledWrites.runTerm(List.<Stay>of(office), () -> running.run(office, work))
                    .handle((done, failure) ->
                            failure == null ? ended.complete(null) : ended.completeExceptionally(failure));
        });
        final var _ = office.whenOver().thenRunAsync(running::interrupt, host.callbacks());
        return ended;
    }

    private CompletionStage<?> run(final Office office, final Election.Work work) throws Exception {
        setThread(Thread.currentThread());
        try {
            if (!office.isOver()) {
                work.run(office);
            }
        } finally {
            setThread(null);
            final var _ = Thread.interrupted();
        }
        return CompletableFuture.completedFuture(null);
    }

    private synchronized void setThread(final Thread current) {
        thread = current;
    }

    private synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
