/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.map.data.Message;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * One run of the function of {@link Transactions#transact}. Pass it as the first argument to each call of a map, a
 * queue or a topic in that function. It is valid only on the thread of the function, and until that returns.
 */
public final class Transaction {
    private static final ThreadLocal<Transaction> RUNNING = new ThreadLocal<>();

    private final Workspace workspace;
    private final String name;
    private final Object state;
    private final Activities owner;

    /** Null unless the function has made a call that does not belong to this transaction. */
    private IllegalStateException stray;

    private Transaction(final Workspace workspace, final String name, final Object state, final Activities owner) {
        this.workspace = workspace;
        this.name = name;
        this.state = state;
        this.owner = owner;
    }

    /** The function as the work of the map with this name and this {@linkplain MapStore#identity identity}. */
    static <T> Work<T> workOf(
            final Function<Transaction, T> function, final String name, final Object state, final Activities owner) {
        Objects.requireNonNull(function, "function");
        return new Work<>(Optional.empty(), workspace -> {
            final Transaction transaction = new Transaction(workspace, name, state, owner);
            RUNNING.set(transaction);
            try {
                final T result = function.apply(transaction);
                if (transaction.stray != null) {
                    throw transaction.stray;
                }
                return version -> result;
            } finally {
                RUNNING.remove();
            }
        });
    }

    /**
     * Throws if the current thread runs a transaction, which then fails too. A write beside it would be made again by
     * each run, and a read would not be checked.
     */
    static void requireNone() {
        final Transaction running = RUNNING.get();
        if (running != null) {
            running.stray = new IllegalStateException("the function of a transaction has called a map, a queue or a"
                    + " topic without that transaction: pass it as the first argument, or make the call outside."
                    + " Transactions cannot be nested");
            throw running.stray;
        }
    }

    private Workspace open() {
        if (!equals(RUNNING.get())) {
            throw new IllegalStateException(
                    "a transaction is valid only in its function, and on that thread: do not keep it or pass it on");
        }
        return workspace;
    }

    /** The workspace for a call to the map with this name and identity. */
    Workspace of(final String map, final Object identity) {
        if (!state.equals(identity)) {
            throw new IllegalArgumentException("this transaction of " + name + " cannot use map " + map + ", which is"
                    + " stored apart: open both as maps of one store, as in store(\"bank\").map(\"balances\", ...)");
        }
        return open();
    }

    /** Adds a job or an event. {@code sender} stands for the node or client on which its recipient was opened. */
    @InternalApi
    public void send(final Message message, final Activities sender) {
        if (!owner.equals(sender)) {
            throw new IllegalArgumentException("this transaction of " + name + " cannot use " + message.recipient()
                    + ", which was opened on another node or client: open both on the same one");
        }
        open().send(message);
    }
}
