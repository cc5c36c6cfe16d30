/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Activities;
import io.totemic.async.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Spares others the wait for the session of a client that is not closed when its JVM exits. The JVM runs all hooks at
 * once, so this one does not close the client: it ends the session, and the calls of other hooks go on in a new one.
 */
final class ExitHook {
    private static final Duration UNLOCKED_WITHIN = Duration.ofSeconds(1);
    private static final Duration LOOK_AFTER = Duration.ofMillis(10);

    private final Loop loop;
    private final Attachment attachment;
    private final Activities activities;
    private final BooleanSupplier hasPendingWrites;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    ExitHook(
            final Loop loop,
            final Attachment attachment,
            final Activities activities,
            final BooleanSupplier hasPendingWrites) {
        this.loop = loop;
        this.attachment = attachment;
        this.activities = activities;
        this.hasPendingWrites = hasPendingWrites;
    }

    /** The JVM has the hook until the client is closed. */
    void register(final CompletableFuture<Void> closed) {
        final Thread hook = new Thread(
                () -> Deadline.after(TotemicClient.CLOSED_WITHIN)
                        .awaitUninterruptibly(CompletableFuture.anyOf(onExit(), closed)),
                "totemic-client-exit");
        unlessExiting(() -> Runtime.getRuntime().addShutdownHook(hook));
        final var _ =
                closed.thenRun(() -> unlessExiting(() -> Runtime.getRuntime().removeShutdownHook(hook)));
    }

    private static void unlessExiting(final Runnable change) {
        try {
            change.run();
        } catch (final IllegalStateException exiting) {
            // The hooks can no longer be changed, and the application closes a client that it has made so late.
        }
    }

    /** Completes when the JVM need not wait any longer. A framework stops its beans in order, and then closes all. */
    CompletableFuture<Void> onExit() {
        if (activities.hasFramework()) {
            return CompletableFuture.completedFuture(null);
        }
        activities
                .stop(Activities.Kind.CONSUMER)
                .thenCompose(stopped -> activities.stop(Activities.Kind.OFFICE))
                .thenRunAsync(() -> endSession(loop.nowNs() + UNLOCKED_WITHIN.toNanos()), loop::run);
        return over;
    }

    /** Any thread may still work under a lock that is held, so the session of such a lock has to run out. */
    private void endSession(final long deadlineNs) {
        final Session session = attachment.session();
        final boolean hasTime = loop.nowNs() - deadlineNs < 0;
        if (session != null && hasTime && (session.hasUsers() || hasPendingWrites.getAsBoolean())) {
            loop.after(LOOK_AFTER, () -> endSession(deadlineNs));
        } else if (session == null || session.hasUsers() || !attachment.isServing()) {
            over.complete(null);
        } else {
            final var _ = attachment.leaveAtExit().thenRun(() -> over.complete(null));
        }
    }
}
