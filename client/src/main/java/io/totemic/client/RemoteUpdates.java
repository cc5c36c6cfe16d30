/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.PendingWrite;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Excerpt;
import io.totemic.map.FunctionCall;
import io.totemic.map.FunctionLine;
import io.totemic.map.FunctionLines;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Wanted;
import io.totemic.map.Work;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Stored;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The functions of a client for one map, in their {@link FunctionLines}. A line that keeps losing against other
 * processes reserves its keys. Only {@link #add} is safe from any thread; the rest is part of the loop.
 */
final class RemoteUpdates {
    private static final int WAITING_MAX = 32_768;

    private record Caller<T>(CompletableFuture<T> result) implements FunctionCall.Caller<T> {
        @Override
        public boolean hasGivenUp() {
            return result.isDone();
        }

        @Override
        public void answer(final Supplier<T> answer) {
            try {
                result.complete(answer.get());
            } catch (final RuntimeException failure) {
                result.completeExceptionally(failure);
            }
        }
    }

    private static final class Open {
        private final Terms terms;
        private Runnable cancelTimer;

        private Open(final Terms terms) {
            this.terms = terms;
        }
    }

    /** Connects one line with the node. */
    private final class Port implements FunctionLine.Port {
        private final FunctionLine line;

        /** The entries as the last answer has shown them. */
        private Excerpt known = Excerpt.NONE;

        private CompletableFuture<Excerpt> reading = CompletableFuture.completedFuture(known);

        /** Until when the turn that this line has received may last, at which keys, and after how many losses. */
        private long turnUntilNs;

        private Reach reserved = Reach.NONE;
        private int lossesAtTurn;
        private boolean isClosed;

        private Port(final FunctionLine line) {
            this.line = line;
        }

        @Override
        public void obtain(final FunctionCall<?> first, final boolean needsRead) {
            final Terms terms = open.get(first).terms;
            final Wanted wanted = line.wanted();
            final boolean isTurnTooNarrow = line.losses() > lossesAtTurn && !reserved.covers(wanted.reach());
            if (equals(reserver) && (nowNs() - turnUntilNs >= 0 || isTurnTooNarrow)) {
                reserver = null;
            }
            if (line.wantsTurn() && !equals(reserver) && mayReserve()) {
                reserve(wanted, terms);
            } else if (needsRead || !known.covers(wanted)) {
                read(wanted, needsRead, terms);
            } else {
                line.onEntries(known);
            }
        }

        /** A session has one reservation in a map, so the lines take theirs in order, and compete meanwhile. */
        private boolean mayReserve() {
            wantingTurn.add(this);
            return reserver == null && equals(wantingTurn.iterator().next());
        }

        /** The call waits for half of its remaining time at most, and then goes on without a turn. */
        private void reserve(final Wanted wanted, final Terms terms) {
            wantingTurn.remove(this);
            reserver = this;
            reserved = wanted.reach();
            lossesAtTurn = line.losses();
            final int turnMs = line.turnMs();
            final long nowNs = nowNs();
            final Terms shorter = new Terms(nowNs + (terms.deadlineNs() - nowNs) / 2, terms.isBlocking());
            line.onReading();
            await(
                    line.key()
                            .map(key -> excerptOf(key, store.reserve(key, turnMs, shorter)))
                            .orElseGet(() -> store.fetch(wanted, false, turnMs, shorter)),
                    found -> {
                        turnUntilNs = nowNs() + TimeUnit.MILLISECONDS.toNanos(turnMs);
                        onRead(found);
                    },
                    refusal -> {
                        reserver = null;
                        read(wanted, true, terms);
                    });
        }

        /** The node's own copy saves a round, and the conditions of the write make up for its age. */
        private void read(final Wanted wanted, final boolean mustBeLatest, final Terms terms) {
            if (mustBeLatest || line.key().isPresent()) {
                line.onReading();
            } else {
                line.onOutdated();
            }
            await(
                    line.key()
                            .map(key -> excerptOf(key, store.get(key, terms)))
                            .orElseGet(() -> store.fetch(wanted, !mustBeLatest, null, terms)),
                    this::onRead,
                    refusal -> line.onNoEntries(refusal.reason(), refusal.explanation()));
        }

        /** An update uses the calls for one key, which release 0.6 has too. */
        private CompletableFuture<Excerpt> excerptOf(
                final EncodedKey key, final CompletableFuture<Optional<Stored>> read) {
            final CompletableFuture<Excerpt> found =
                    read.thenApply(entry -> Excerpt.of(key.bytes(), entry.orElse(null)));
            final var _ = found.whenComplete((excerpt, failure) -> read.cancel(false));
            return found;
        }

        private void onRead(final Excerpt found) {
            known = found;
            line.onEntries(known);
        }

        private void await(
                final CompletableFuture<Excerpt> read,
                final Consumer<Excerpt> onFound,
                final Consumer<NotDoneException> onRefused) {
            reading = read;
            final var _ = read.whenComplete((found, failure) -> soon(() -> {
                if (isClosed) {
                    return;
                }
                if (failure == null) {
                    onFound.accept(found);
                } else {
                    onRefused.accept(refusalOf(failure, Reason.NOT_READY));
                }
            }));
        }

        @Override
        public FunctionLine.Attempt write(final EncodedWrites writes, final List<FunctionCall<?>> writers) {
            final List<Terms> all =
                    writers.stream().map(each -> open.get(each).terms).toList();
            final long nowNs = nowNs();
            final Terms shared = new Terms(
                    nowNs
                            + all.stream()
                                    .mapToLong(terms -> terms.deadlineNs() - nowNs)
                                    .max()
                                    .orElseThrow(),
                    all.get(0).isBlocking(),
                    PendingWrite.ofAll(all.stream().map(Terms::write).toList()));
            final CompletableFuture<MapResult> sent = store.write(writes, shared);
            final var _ = sent.whenComplete((result, failure) -> soon(() -> onOutcome(writes, result, failure)));
            return new FunctionLine.Attempt() {
                @Override
                public boolean mayBeMade() {
                    return true;
                }

                @Override
                public void end() {
                    sent.cancel(false);
                }
            };
        }

        private void onOutcome(final EncodedWrites writes, final MapResult result, final Throwable failure) {
            if (result instanceof MapResult.Written written) {
                leaveTurns();
                known = Excerpt.after(writes, written.version());
                line.onWritten(written.version());
            } else if (result != null) {
                known = result instanceof MapResult.Unmet unmet
                        ? Excerpt.of(writes.changes().get(unmet.change()).key(), unmet.current())
                        : Excerpt.NONE;
                line.onUnmet();
            } else {
                final NotDoneException refusal = refusalOf(failure, Reason.UNKNOWN);
                line.onNotDone(refusal.reason(), refusal.explanation());
            }
        }

        private void leaveTurns() {
            wantingTurn.remove(this);
            reserver = equals(reserver) ? null : reserver;
        }

        @Override
        public void onAnswered(final FunctionCall<?> function) {
            open.remove(function).cancelTimer.run();
        }

        @Override
        public void close() {
            isClosed = true;
            reading.cancel(false);
            if (equals(reserver)) {
                // A write to the key ends the turn of an update, and an empty one that of any keys.
                final var _ = store.write(
                        EncodedWrites.naming(
                                line.key().map(EncodedKey::bytes).stream().toList()),
                        store.calls.terms());
            }
            leaveTurns();
        }

        @Override
        public Executor callbacks() {
            return loop.transport.callbacks();
        }

        @Override
        public void soon(final Runnable step) {
            loop.run(step);
        }

        @Override
        public Runnable after(final Duration delay, final Runnable step) {
            return loop.after(delay, step);
        }

        @Override
        public long nowNs() {
            return loop.nowNs();
        }
    }

    private final ClientMap<?, ?> store;
    private final Loop loop;
    private final FunctionLines lines = new FunctionLines(Port::new);
    private final Map<FunctionCall<?>, Open> open = new HashMap<>();
    private final Set<Port> wantingTurn = new LinkedHashSet<>();

    /** The line that has the reservation of this client, or waits for it; null if none does. */
    private Port reserver;

    RemoteUpdates(final ClientMap<?, ?> store) {
        this.store = store;
        loop = store.calls.loop;
    }

    /**
     * Completes on the loop. Cancelling the future withdraws the call.
     *
     * @param waitingThread runs the function of a blocking call; empty for other calls
     */
    <T> CompletableFuture<T> add(final Work<T> work, final Terms terms, final Optional<Executor> waitingThread) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final FunctionCall<T> call = new FunctionCall<>(work, waitingThread, new Caller<>(result));
        loop.run(() -> admit(terms, call, result));
        return result;
    }

    private void admit(final Terms terms, final FunctionCall<?> function, final CompletableFuture<?> result) {
        if (open.size() >= WAITING_MAX && !function.isBlocking()) {
            function.fail(Reason.NOT_READY, WAITING_MAX + " updates are pending: wait for earlier ones");
            return;
        }
        final Open call = new Open(terms);
        open.put(function, call);
        call.cancelTimer = loop.at(terms.deadlineNs(), () -> {
            if (lines.lineOf(function).filter(line -> line.awaitsPort(function)).isPresent()) {
                // The request ends at about this time too, and knows better what became of it.
                call.cancelTimer = loop.after(Attachment.GRACE, () -> expire(function));
            } else {
                expire(function);
            }
        });
        final var _ = result.whenComplete((value, failure) -> {
            if (result.isCancelled()) {
                loop.run(() -> expire(function));
            }
        });
        lines.add(function, function.key());
    }

    private void expire(final FunctionCall<?> function) {
        lines.lineOf(function).ifPresent(line -> line.expire(function, Reason.NOT_READY, line.whyLate(function)));
    }

    private static NotDoneException refusalOf(final Throwable failure, final Reason otherwise) {
        return failure.getCause() instanceof NotDoneException refusal
                ? refusal
                : new NotDoneException(otherwise, "the node has not answered within the timeout");
    }
}
