/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.Locks.NotHeld;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/**
 * Lets at most so many holders in the cluster do something at once.
 *
 * <pre>
 * try (Locks.Held permit = node.semaphore("exports", 3).acquire()) {
 *     export();
 * }
 * </pre>
 *
 * <p>Each permit is a lock, with the guarantees of {@link LockTable}, so it returns when its holder dies. It belongs to
 * no thread. Its token can be compared only with those of the same {@link Held#key}. The callers in one process are
 * served in their order, and processes take turns. Safe from any thread.
 */
public final class FencedSemaphore {

    private final Semaphores all;
    private final Semaphores.Name name;

    FencedSemaphore(final Semaphores all, final Semaphores.Name name) {
        this.all = all;
        this.name = name;
    }

    /**
     * Waits for a permit for as long as necessary. A thread that loses its permit has its writes refused until the
     * permit is released.
     *
     * @throws IllegalStateException if the node or client is closed, or has no room for the request
     */
    public Held acquire() throws InterruptedException {
        final Attempt attempt = await(null);
        if (attempt instanceof NotHeld refused) {
            throw new IllegalStateException("semaphore " + name.key() + " has no permit: " + refused.explanation());
        }
        return (Held) attempt;
    }

    /** The same, but empty if no permit was granted within the timeout. A free one is granted even if that is zero. */
    public Optional<Held> tryAcquire(final Duration timeout) throws InterruptedException {
        return await(Objects.requireNonNull(timeout, "timeout")) instanceof Held held
                ? Optional.of(held)
                : Optional.empty();
    }

    /**
     * Requests a permit without blocking, as {@link Locks#acquire} requests a lock.
     *
     * @param timeout how long to wait for other holders and for quorum; null to wait as long as necessary
     */
    public CompletionStage<Attempt> acquireAsync(final Duration timeout) {
        LockTable.check(name.key(), timeout);
        return all.acquire(name, timeout);
    }

    private Attempt await(final Duration timeout) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            final Attempt attempt = acquireAsync(timeout).toCompletableFuture().get();
            if (attempt instanceof Held held) {
                held.relyOn();
            }
            return attempt;
        } catch (final ExecutionException never) {
            throw new IllegalStateException(never.getCause().getMessage(), never.getCause());
        }
    }
}
