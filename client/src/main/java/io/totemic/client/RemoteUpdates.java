/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.PendingWrite;
import io.totemic.map.Decision;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.FunctionLine;
import io.totemic.map.KeyFunction;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapResult;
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
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The functions of a client for one map, in a {@link FunctionLine} for each key. A line that keeps losing against other
 * processes reserves its key. Only {@link #add} is safe from any thread; the rest is part of the loop.
 */
final class RemoteUpdates {
    private static final int WAITING_MAX = 32_768;

    /** {@code nested} is 0 for the lines that calls share. */
    private record LineName(Bytes key, KeyFunction.Kind kind, long nested) {}

    private record Caller<T>(CompletableFuture<T> result) implements KeyFunction.Caller<T> {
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
        private final FunctionLine line = new FunctionLine(this, false);
        private final LineName name;
        private final EncodedKey key;

        /** The entry as the last answer has shown it; null if there is none. */
        private Stored known;

        private CompletableFuture<Optional<Stored>> reading = CompletableFuture.completedFuture(Optional.empty());

        /** Until when the turn that this line has received may last. */
        private long turnUntilNs;

        private Port(final LineName name, final EncodedKey key) {
            this.name = name;
            this.key = key;
        }

        @Override
        public void obtain(final KeyFunction<?> first, final boolean needsRead) {
            final Terms terms = open.get(first).terms;
            if (equals(reserver) && nowNs() - turnUntilNs >= 0) {
                reserver = null;
            }
            if (line.wantsTurn() && !equals(reserver) && mayReserve()) {
                reserve(terms);
            } else if (needsRead) {
                read(terms);
            } else {
                line.onEntry(known);
            }
        }

        /** A session has one reservation in a map, so the lines take theirs in order, and compete meanwhile. */
        private boolean mayReserve() {
            wantingTurn.add(this);
            return reserver == null && equals(wantingTurn.iterator().next());
        }

        /** The call waits for half of its remaining time at most, and then goes on without a turn. */
        private void reserve(final Terms terms) {
            wantingTurn.remove(this);
            reserver = this;
            final int turnMs = line.turnMs();
            final long nowNs = nowNs();
            final Terms shorter = new Terms(nowNs + (terms.deadlineNs() - nowNs) / 2, terms.isBlocking());
            await(
                    store.reserve(key, turnMs, shorter),
                    found -> {
                        turnUntilNs = nowNs() + TimeUnit.MILLISECONDS.toNanos(turnMs);
                        onRead(found);
                    },
                    refusal -> {
                        reserver = null;
                        read(terms);
                    });
        }

        private void read(final Terms terms) {
            await(
                    store.get(key, terms),
                    this::onRead,
                    refusal -> line.onNoEntry(refusal.reason(), refusal.explanation()));
        }

        private void onRead(final Optional<Stored> found) {
            known = found.orElse(null);
            line.onEntry(known);
        }

        private void await(
                final CompletableFuture<Optional<Stored>> read,
                final Consumer<Optional<Stored>> onFound,
                final Consumer<NotDoneException> onRefused) {
            reading = read;
            final var _ = read.whenComplete((found, failure) -> soon(() -> {
                if (!equals(ports.get(name))) {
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
        public FunctionLine.Attempt write(
                final Change change, final List<KeyFunction<?>> writers, final int spareRevisions) {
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
            final CompletableFuture<MapResult> sent =
                    store.write(EncodedWrites.of(key, change).sparing(spareRevisions), shared);
            final var _ = sent.whenComplete((result, failure) -> soon(() -> onOutcome(change, result, failure)));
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

        private void onOutcome(final Change change, final MapResult result, final Throwable failure) {
            if (result instanceof MapResult.Written written) {
                leaveTurns();
                known = change.value() == null
                        ? null
                        : new Stored(change.value(), written.version(), Stored.NEVER, null);
                line.onWritten(written.version());
            } else if (result instanceof MapResult.Unmet unmet) {
                known = unmet.current();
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
        public void onAnswered(final KeyFunction<?> function) {
            open.remove(function).cancelTimer.run();
        }

        @Override
        public void close() {
            ports.remove(name);
            reading.cancel(false);
            if (equals(reserver)) {
                // Any write to the key ends the turn.
                final var _ = store.write(EncodedWrites.check(key.bytes(), Condition.ANY), store.calls.terms());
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
    private final Map<LineName, Port> ports = new HashMap<>();
    private final Map<KeyFunction<?>, Open> open = new HashMap<>();
    private final Set<Port> wantingTurn = new LinkedHashSet<>();

    /** The line that has the reservation of this client, or waits for it; null if none does. */
    private Port reserver;

    private long lastNumber;

    RemoteUpdates(final ClientMap<?, ?> store) {
        this.store = store;
        loop = store.calls.loop;
    }

    /**
     * Completes on the loop. Cancelling the future withdraws the call.
     *
     * @param waitingThread runs the function of a blocking call; empty for other calls
     * @param function receives null if there is no entry
     */
    <T> CompletableFuture<T> add(
            final EncodedKey key,
            final Terms terms,
            final Optional<Executor> waitingThread,
            final Function<Stored, Decision<T>> function) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final KeyFunction<T> call = new KeyFunction<>(function, waitingThread, new Caller<>(result));
        loop.run(() -> admit(key, terms, call, result));
        return result;
    }

    private void admit(
            final EncodedKey key, final Terms terms, final KeyFunction<?> function, final CompletableFuture<?> result) {
        if (open.size() >= WAITING_MAX && !function.isBlocking()) {
            function.fail(Reason.NOT_READY, WAITING_MAX + " updates are pending: wait for earlier ones");
            return;
        }
        final long nested = function.kind() == KeyFunction.Kind.NESTED ? ++lastNumber : 0;
        final FunctionLine line = ports.computeIfAbsent(
                        new LineName(key.bytes(), function.kind(), nested), name -> new Port(name, key))
                .line;
        final Open call = new Open(terms);
        open.put(function, call);
        call.cancelTimer = loop.at(terms.deadlineNs(), () -> {
            if (line.awaitsPort(function)) {
                // The request ends at about this time too, and knows better what became of it.
                call.cancelTimer = loop.after(Attachment.GRACE, () -> expire(line, function));
            } else {
                expire(line, function);
            }
        });
        final var _ = result.whenComplete((value, failure) -> {
            if (result.isCancelled()) {
                loop.run(() -> expire(line, function));
            }
        });
        line.add(function);
    }

    private void expire(final FunctionLine line, final KeyFunction<?> function) {
        if (open.containsKey(function)) {
            line.expire(function, Reason.NOT_READY, line.whyLate(function));
        }
    }

    private static NotDoneException refusalOf(final Throwable failure, final Reason otherwise) {
        return failure.getCause() instanceof NotDoneException refusal
                ? refusal
                : new NotDoneException(otherwise, "the node has not answered within the timeout");
    }
}
