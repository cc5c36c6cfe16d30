/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One call that changes an entry by a function of it. A {@link FunctionLine} says when the function runs, and with
 * which entry.
 */
@InternalApi
public final class KeyFunction<T> {
    private static final ThreadLocal<Boolean> IS_IN_FUNCTION = new ThreadLocal<>();

    /** Functions of one kind wait for each other. A waiting thread must not depend on threads for callbacks. */
    public enum Kind {
        FUTURE,
        BLOCKING,
        /** Called by another function, which may be the one that it would wait for. */
        NESTED
    }

    /** Whoever waits for the result. Safe from any thread. */
    public interface Caller<T> {
        boolean hasGivenUp();

        /** Ends the call with what {@code result} returns or throws. */
        void answer(Supplier<T> result);
    }

    private final Function<Stored, Decision<T>> function;
    private final Optional<Executor> waitingThread;
    private final Caller<T> caller;
    private final Kind kind;
    private volatile boolean isAnswered;

    /** The value that the function has seen last, and what it has made of that. Null before its first run. */
    private volatile Run<T> last;

    private record Run<T>(Optional<Bytes> value, Decision<T> decision) {}

    /**
     * Made by the calling thread.
     *
     * @param function receives null if there is no entry. It may use only the value of the entry
     * @param waitingThread runs the function of a blocking call; empty for other calls
     */
    public KeyFunction(
            final Function<Stored, Decision<T>> function,
            final Optional<Executor> waitingThread,
            final Caller<T> caller) {
        this.function = function;
        this.waitingThread = waitingThread;
        this.caller = caller;
        kind = IS_IN_FUNCTION.get() != null ? Kind.NESTED : isBlocking() ? Kind.BLOCKING : Kind.FUTURE;
    }

    public Kind kind() {
        return kind;
    }

    public boolean isBlocking() {
        return waitingThread.isPresent();
    }

    Optional<Executor> waitingThread() {
        return waitingThread;
    }

    boolean isOver() {
        return isAnswered || caller.hasGivenUp();
    }

    /** Runs the function, unless it has seen this value last. Returns its change; null if it makes none. */
    Change decide(final Stored current) {
        final Optional<Bytes> value = Optional.ofNullable(current).map(Stored::value);
        if (last == null || !last.value.equals(value)) {
            last = new Run<>(value, apply(current));
        }
        return last.decision.change();
    }

    private Decision<T> apply(final Stored current) {
        final Boolean wasInFunction = IS_IN_FUNCTION.get();
        IS_IN_FUNCTION.set(true);
        try {
            return function.apply(current);
        } catch (final Throwable thrown) {
            return new Decision<>(null, version -> {
                throw new CompletionException(thrown);
            });
        } finally {
            IS_IN_FUNCTION.set(wasInFunction);
        }
    }

    /** The last decision holds. {@code version} is null if it has no change. */
    void succeed(final Place version) {
        final Function<Place, T> result = last.decision.result();
        isAnswered = true;
        caller.answer(() -> result.apply(version));
    }

    public void fail(final Reason reason, final String explanation) {
        isAnswered = true;
        caller.answer(() -> {
            throw new NotDoneException(reason, explanation);
        });
    }
}
