/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.async.CallbackFailures;
import io.totemic.async.Refresh;
import io.totemic.lock.Office;
import io.totemic.post.Parcel;
import io.totemic.post.Post;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Calls a {@link Roles.Receiver} with the messages of each active workload, one at a time. */
record ReceiverCalls<M, A>(Post<M, A> post, Roles.Receiver<M, A> receiver, Executor callbacks)
        implements WorkloadHosts.Host {

    @Override
    public CompletionStage<?> serve(final String work, final Office office) {
        // The post bounds this queue.
        final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
        final Refresh runner = new Refresh(callbacks, () -> {
            for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
                step.run();
            }
        });
        final CompletableFuture<Void> idle = new CompletableFuture<>();
        final var _ = post.serve(work, office, parcel -> {
                    steps.add(() -> handle(work, parcel));
                    runner.request();
                })
                .thenRun(() -> {
                    steps.add(() -> idle.complete(null));
                    runner.request();
                });
        return idle;
    }

    private void handle(final String work, final Parcel<M, A> parcel) {
        parcel.handle(message -> {
            try {
                return CompletableFuture.completedFuture(receiver.onMessage(work, message));
            } catch (final Exception thrown) {
                CallbackFailures.warn(
                        OpenRoles.LOG, thrown, "The receiver of {} has failed, which the sender is told", work);
                throw thrown;
            }
        });
    }
}
