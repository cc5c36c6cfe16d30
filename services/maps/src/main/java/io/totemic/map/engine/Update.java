/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.calls.PendingCalls;
import io.totemic.map.Decision;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.data.Change;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One call that changes an entry by a function of it. The actor says when the function runs, and with which entry; it
 * runs on the waiting thread of a blocking call, and otherwise where callbacks do.
 */
final class Update<T> {
    private static final ThreadLocal<Boolean> IS_IN_FUNCTION = new ThreadLocal<>();

    /** Functions of one kind wait for each other. A waiting thread must not depend on threads for callbacks. */
    enum Kind {
        FUTURE,
        BLOCKING,
        /** Called by another function, which may be the one that it would wait for. */
        NESTED
    }

    private final PendingCalls.Call<T> call;
    private final Function<Stored, Decision<T>> function;
    private final Executor thread;
    private final Kind kind;

    /** Written before the actor is told of it. */
    private Decision<T> decision;

    /**
     * Made by the calling thread.
     *
     * @param function receives null if there is no entry
     * @param thread runs the function; null unless the call is a blocking one
     */
    Update(final PendingCalls.Call<T> call, final Function<Stored, Decision<T>> function, final Executor thread) {
        this.call = call;
        this.function = function;
        this.thread = thread;
        kind = IS_IN_FUNCTION.get() != null ? Kind.NESTED : call.isBlocking() ? Kind.BLOCKING : Kind.FUTURE;
    }

    Kind kind() {
        return kind;
    }

    boolean isBlocking() {
        return call.isBlocking();
    }

    /** Has the function run. {@code next} receives the conditional change, or null if the call ends without one. */
    void decide(final Stored current, final Executor callbacks, final Consumer<Change> next) {
        (thread == null ? callbacks : thread).execute(() -> next.accept(run(current)));
    }

    private Change run(final Stored current) {
        final Boolean wasInFunction = IS_IN_FUNCTION.get();
        IS_IN_FUNCTION.set(true);
        try {
            decision = call.reply().isDone() ? Decision.of(null, null) : function.apply(current);
        } catch (final Throwable thrown) {
            decision = new Decision<>(null, version -> {
                throw new CompletionException(thrown);
            });
        } finally {
            IS_IN_FUNCTION.set(wasInFunction);
        }
        if (decision.change() == null || call.reply().isDone()) {
            onWritten(null);
            return null;
        }
        return decision.change().ifStill(current);
    }

    void onWritten(final Place version) {
        final Function<Place, T> result = decision.result();
        call.answer(() -> result.apply(version));
    }

    void onNotDone(final NotDone<?, ?> refusal) {
        call.answer(() -> {
            throw Refusals.failure(refusal);
        });
    }
}
