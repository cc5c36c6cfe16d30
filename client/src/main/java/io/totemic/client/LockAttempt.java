/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Grant;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.ThreadLocks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** A request of {@link Coordinator#acquire} on a client. Takes its answer and its news from the loop to callbacks. */
final class LockAttempt implements LockEngine.News {

    private final LeasedLock lock;
    private final Executor callbacks;
    private final CompletableFuture<Void> suspended = new CompletableFuture<>();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    /** Called by the loop before the lock is granted. */
    private LockAttempt(final LeasedLock lock, final Executor callbacks) {
        this.lock = lock;
        this.callbacks = callbacks;
        lock.onChange(() -> {
            if (lock.grant() == 0) {
                suspended.complete(null);
            }
            if (lock.isLost()) {
                lost.complete(null);
            }
        });
    }

    /** {@code shownKey} is the key as {@link Locks.Held#key} gives it. */
    static CompletionStage<Locks.Attempt> make(
            final Loop loop, final ClientLocks locks, final LeasedLock.Wish wish, final String shownKey) {
        final Executor callbacks = loop.transport.callbacks();
        final Grant<Locks.Attempt> reply = new Grant<>(dropped -> {
            if (dropped instanceof Locks.Held held && held.key().equals(shownKey)) {
                held.close();
            }
        });
        loop.run(() -> {
            final LeasedLock lock = locks.request(wish);
            final LockAttempt attempt = new LockAttempt(lock, callbacks);
            reply.onAbandoned(lock::release);
            final var _ = lock.outcome.thenAcceptAsync(outcome -> attempt.answer(reply, outcome, shownKey), callbacks);
        });
        return reply;
    }

    private void answer(final Grant<Locks.Attempt> reply, final ThreadLocks.Outcome outcome, final String shownKey) {
        if (!(outcome instanceof ThreadLocks.Refused refused)) {
            lock.term().share();
            if (!reply.deliver(new Locks.Held(shownKey, lock, this, lock.token()))) {
                lock.release();
            }
        } else if (lock.refusal == null) {
            reply.fail(
                    new IllegalStateException("lock " + lock.key() + " cannot be granted: " + refused.explanation()));
        } else {
            reply.deliver(new Locks.NotHeld(lock.refusal, refused.explanation()));
        }
    }

    @Override
    public CompletableFuture<Void> lost() {
        return forApplication(lost);
    }

    @Override
    public CompletableFuture<Void> suspended() {
        return forApplication(suspended);
    }

    @Override
    public CompletableFuture<Void> released() {
        return forApplication(lock.over);
    }

    @Override
    public CompletableFuture<Mode> wanted() {
        return CompletableFuture.failedFuture(new UnsupportedOperationException(
                "a client is not told who waits for its lock: hold the lock on a node, or release it in turns"));
    }

    private CompletableFuture<Void> forApplication(final CompletableFuture<Void> ofLoop) {
        return ofLoop.thenRunAsync(() -> {}, callbacks);
    }
}
