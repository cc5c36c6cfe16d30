/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Open writes that were called in the same terms, or those of one blocking call. Once the group is over, nothing of it
 * is sent any more: not even a command that was left behind in a mailbox. Safe from any thread.
 */
final class WriteGroup implements LockScope.Holding {
    final LockScope scope;
    final CompletableFuture<Void> over = new CompletableFuture<>();

    private final AtomicInteger writes = new AtomicInteger(1);
    private final Runnable onOver;
    private volatile boolean isAwaitedByCaller;

    /** Begins with one write. */
    WriteGroup(final List<LockScope.Holding> locks, final boolean isBlocking, final Runnable onOver) {
        this.onOver = onOver;
        isAwaitedByCaller = isBlocking;
        scope = new LockScope(List.of(this, () -> LockScope.worstOf(locks)));
    }

    /** Adds a write; false if it is too late for that. */
    boolean join() {
        return writes.updateAndGet(count -> count == 0 ? 0 : count + 1) > 0 && !over.isDone();
    }

    void leave() {
        if (writes.decrementAndGet() == 0) {
            giveUp();
        }
    }

    void giveUp() {
        onOver.run();
        over.complete(null);
    }

    boolean isAwaitedByCaller() {
        return isAwaitedByCaller;
    }

    void onCallerGone() {
        isAwaitedByCaller = false;
    }

    @Override
    public LockScope.Standing standing() {
        return over.isDone() ? LockScope.Standing.LOST : LockScope.Standing.SAFE;
    }
}
