/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The writes in futures that somebody has called, and must not forget at its end: a handler, a listener, a member of a
 * group, or a whole node or client. A write is <i>dropped</i> if it is not made and nobody has read its future. Safe
 * from any thread. Source: {@code docs/decisions/0180-success-means-done.md}.
 */
@InternalApi
public final class CalledWrites {

    /** The stay of a handler in its own term, which counts writes and refuses none. */
    private record Counting(CalledWrites writes) implements Stay {
        @Override
        public boolean guards(final OpenTerms terms) {
            return false;
        }

        @Override
        public boolean binds() {
            return !writes.hasEnded;
        }

        @Override
        public Optional<String> refusal() {
            return Optional.empty();
        }

        @Override
        public LockScope.Standing standing() {
            return LockScope.Standing.SAFE;
        }
    }

    /** One write, as long as it may be dropped. */
    final class Write {
        private final AtomicBoolean isSettled = new AtomicBoolean();
        private final boolean isAnsweredElsewhere;

        private Write(final boolean isAnsweredElsewhere) {
            this.isAnsweredElsewhere = isAnsweredElsewhere;
        }

        /** Its caller has taken over the care for its outcome. */
        void onRead() {
            if (!isSettled.getAndSet(true)) {
                unread.decrementAndGet();
            }
        }

        /** The failure is null if the write was made, or withdrawn by its caller. */
        void onOver(final Throwable failure) {
            if (failure == null) {
                made.incrementAndGet();
            }
            if (failure == null || isAnsweredElsewhere) {
                onRead();
            } else if (!isSettled.get()) {
                lastFailure = failure;
            }
            if (open.decrementAndGet() == 0 && hasEnded) {
                over.complete(null);
            }
        }
    }

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger unread = new AtomicInteger();
    private final AtomicLong made = new AtomicLong();
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private volatile boolean hasEnded;
    private volatile Throwable lastFailure;

    /**
     * Runs a handler on this thread, with these stays. Completes when its stage and the writes that it has called are
     * over. Fails with the failure of the handler, or else with that of a dropped write.
     */
    public static CompletableFuture<Void> runTerm(
            final List<Stay> stays, final Callable<? extends CompletionStage<?>> handler) {
        final CalledWrites term = new CalledWrites();
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        // Not whenComplete, which would wrap the failure and ask it for its message.
        term.call(stays, handler)
                .handle((result, failure) -> term.end().thenRun(() -> {
                    if (failure == null && term.unread.get() == 0) {
                        ended.complete(null);
                    } else {
                        ended.completeExceptionally(failure == null ? term.lastFailure : failure);
                    }
                }));
        return ended;
    }

    private CompletionStage<?> call(final List<Stay> stays, final Callable<? extends CompletionStage<?>> handler) {
        final List<Stay> all = new ArrayList<>(stays);
        all.add(new Counting(this));
        return ThreadStays.within(all, () -> {
            try {
                return Objects.requireNonNull(handler.call(), "the handler has returned null instead of a stage");
            } catch (final Throwable thrown) {
                return CompletableFuture.failedFuture(thrown);
            }
        });
    }

    /** The term whose handler, or a callback of it, runs on this thread; null if there is none. */
    static CalledWrites ofThread() {
        for (final Stay stay : ThreadStays.current()) {
            if (stay instanceof Counting counting && counting.binds()) {
                return counting.writes;
            }
        }
        return null;
    }

    /** Null after the end, since later writes are their callers' business. */
    Write add() {
        if (hasEnded) {
            return null;
        }
        open.incrementAndGet();
        unread.incrementAndGet();
        // The failure of a write in a handler has its job or event repeated, so nothing is dropped for the others.
        final CalledWrites ofHandler = ofThread();
        return new Write(ofHandler != null && ofHandler != this);
    }

    /** Completes on any thread when the writes that were called so far are over. */
    public CompletionStage<Void> end() {
        hasEnded = true;
        if (open.get() == 0) {
            over.complete(null);
        }
        return over;
    }

    /** Whether later writes are not waited for. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /** Grows with each write that is made. */
    public long progress() {
        return made.get();
    }

    /** Says, once, how many writes have failed or are still open, and are not read. */
    public Optional<String> takeDropped() {
        final int dropped = unread.getAndSet(0);
        return dropped <= 0
                ? Optional.empty()
                : Optional.of(dropped + " of the writes whose futures nobody has read may not have been made"
                        + (lastFailure == null ? "" : ". One has failed with " + lastFailure));
    }
}
