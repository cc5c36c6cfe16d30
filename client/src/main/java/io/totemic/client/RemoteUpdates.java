/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.Transport;
import io.totemic.map.Decision;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calls of a client that change an entry by a function: each reads, decides, and writes if the entry is still the
 * same. Calls for one key wait in line, so that they lose only against other processes. Safe from any thread.
 */
final class RemoteUpdates {
    private static final int WAITING_MAX = 32_768;
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(100);
    private static final ThreadLocal<Boolean> IS_IN_FUNCTION = ThreadLocal.withInitial(() -> false);

    /** A waiting thread must not depend on the threads for callbacks, so it has another line than futures have. */
    private record Line(Bytes key, boolean isBlocking) {}

    private final class Run<T> {
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final EncodedKey key;
        private final Terms terms;
        private final Executor thread;
        private final Function<Stored, Decision<T>> function;
        private volatile boolean hasBegun;

        private Run(
                final EncodedKey key,
                final Terms terms,
                final Executor thread,
                final Function<Stored, Decision<T>> function) {
            this.key = key;
            this.terms = terms;
            this.thread = thread;
            this.function = function;
        }

        private void begin() {
            after(store.get(key, terms), current -> decide(current.orElse(null)));
        }

        private <A> void after(final CompletionStage<A> stage, final Consumer<A> next) {
            stage.whenCompleteAsync(
                    (answer, failure) -> {
                        try {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                            } else if (!result.isDone()) {
                                next.accept(answer);
                            }
                        } catch (final Throwable thrown) {
                            result.completeExceptionally(thrown);
                        }
                    },
                    thread);
        }

        private void decide(final Stored current) {
            final boolean wasInFunction = IS_IN_FUNCTION.get();
            final Decision<T> decision;
            IS_IN_FUNCTION.set(true);
            try {
                decision = function.apply(current);
            } finally {
                IS_IN_FUNCTION.set(wasInFunction);
            }
            if (decision.change() == null || result.isDone()) {
                result.complete(decision.result().apply(null));
            } else if (isLate()) {
                giveUp();
            } else {
                after(store.write(EncodedWrites.of(key, decision.change().ifStill(current)), terms), outcome -> {
                    if (outcome instanceof MapResult.Unmet unmet) {
                        decide(unmet.current());
                    } else {
                        result.complete(decision.result().apply(((MapResult.Written) outcome).version()));
                    }
                });
            }
        }

        private boolean isLate() {
            return transport.nowNs() - terms.deadlineNs() >= 0;
        }

        private void giveUp() {
            result.completeExceptionally(new NotDoneException(
                    Reason.NOT_READY, "functions and other writers have kept the entry busy until the timeout"));
        }
    }

    private final ClientMap<?, ?> store;
    private final Transport transport;
    private final Map<Line, Set<Run<?>>> lines = new LinkedHashMap<>();
    private int waiting;
    private boolean isLookDue;

    RemoteUpdates(final ClientMap<?, ?> store) {
        this.store = store;
        transport = store.calls.loop.transport;
    }

    /** The function runs on {@code thread}, and receives null if there is no entry. */
    <T> CompletableFuture<T> add(
            final EncodedKey key,
            final Terms terms,
            final Executor thread,
            final Function<Stored, Decision<T>> function) {
        final Run<T> run = new Run<>(key, terms, thread, function);
        final Line line = new Line(key.bytes(), terms.isBlocking());
        if (IS_IN_FUNCTION.get()) {
            // It could wait in line for the function that has called it.
            run.begin();
        } else if (enter(line, run)) {
            final var unused = run.result.whenComplete((value, failure) -> {
                leave(line, run);
                advance(line);
            });
            advance(line);
        } else {
            run.result.completeExceptionally(new NotDoneException(
                    Reason.NOT_READY, WAITING_MAX + " updates are pending: wait for earlier ones"));
        }
        return run.result;
    }

    private synchronized boolean enter(final Line line, final Run<?> run) {
        if (waiting >= WAITING_MAX && !line.isBlocking) {
            return false;
        }
        waiting++;
        lines.computeIfAbsent(line, absent -> new LinkedHashSet<>()).add(run);
        lookLater();
        return true;
    }

    private synchronized void leave(final Line line, final Run<?> run) {
        waiting--;
        lines.computeIfPresent(line, (same, runs) -> runs.remove(run) && runs.isEmpty() ? null : runs);
    }

    private void advance(final Line line) {
        final Optional<Run<?>> next;
        synchronized (this) {
            next = lines.getOrDefault(line, Set.of()).stream().findFirst().filter(run -> !run.hasBegun);
            next.ifPresent(run -> run.hasBegun = true);
        }
        next.ifPresent(run -> run.begin());
    }

    private void lookLater() {
        if (!isLookDue && waiting > 0) {
            isLookDue = true;
            transport.schedule(LOOK_INTERVAL.toNanos(), this::endLateOnes);
        }
    }

    /** A function that hangs must not make the calls behind it hang. */
    private void endLateOnes() {
        final List<Run<?>> late;
        synchronized (this) {
            isLookDue = false;
            lookLater();
            late = lines.values().stream()
                    .flatMap(Set::stream)
                    .filter(run -> !run.hasBegun && run.isLate())
                    .toList();
            late.forEach(run -> run.hasBegun = true);
        }
        late.forEach(run -> run.giveUp());
    }
}
