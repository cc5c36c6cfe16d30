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
    final LockScope scope = new LockScope(List.of(this));

    /** What confirms the shared terms in which the writes were called. */
    final List<LockScope.Holding> sources;

    final CompletableFuture<Void> over = new CompletableFuture<>();

    private final List<Stay> stays;
    private final AtomicInteger writes = new AtomicInteger(1);
    private final Runnable onOver;
    private volatile boolean isAwaitedByCaller;
    private volatile boolean isLost;

    /** Begins with one write. */
    WriteGroup(
            final List<LockScope.Holding> sources,
            final List<Stay> stays,
            final boolean isBlocking,
            final Runnable onOver) {
        this.sources = sources;
        this.stays = stays;
        this.onOver = onOver;
        isAwaitedByCaller = isBlocking;
    }

    boolean isOfStayIn(final OpenTerm term) {
        return stays.stream().anyMatch(stay -> stay.isIn(term));
    }

    boolean isInAnyTerm() {
        return !sources.isEmpty() || !stays.isEmpty();
    }

    /** A shared term is lost. The group is not over by that, since a request may be under way. */
    void onLost() {
        isLost = true;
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
        // A loss is reported before its source is safe again, so the sources are read first.
        final LockScope.Standing ofTerms = LockScope.worstOf(sources).or(LockScope.worstOf(stays));
        return isLost || over.isDone() ? LockScope.Standing.LOST : ofTerms;
    }
}
