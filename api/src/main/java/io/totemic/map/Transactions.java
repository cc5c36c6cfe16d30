/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.DoNotImplement;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs functions as transactions, on one {@link SharedMap} or on all maps of a {@link SharedStore}.
 *
 * <pre>
 * bank.transactAndWait(tx -&gt; {
 *     long left = balances.get(tx, from).orElseThrow() - amount;
 *     balances.put(tx, from, left);
 *     balances.put(tx, to, balances.get(tx, to).orElse(0L) + amount);
 *     transfers.publish(tx, from, new Transfer(from, to, amount));
 *     return left;
 * });
 * </pre>
 */
@DoNotImplement
public interface Transactions {

    /**
     * Runs the function, makes all its changes at once or none of them, and completes with its result. The function
     * sees the entries of one moment, and its own changes. It is called again if another writer has changed what it has
     * read, so it must have no other effects. Other writers give way to a transaction that keeps losing.
     *
     * <p>Transactions are serialisable, pages and counts included, and each takes effect between its call and its
     * completion. Its jobs and events reach their queues and topics a moment later, each exactly once.
     *
     * <p>If the function throws, nothing is changed, and the future fails with that exception. It fails with
     * {@link NotDoneException} if the transaction was not made, or with {@link Reason#UNKNOWN} may not have been. It is
     * never made twice. A later write of the same thread may be made first.
     */
    <T> CompletionStage<T> transact(Function<Transaction, T> function);

    /** Like {@link #transact}, but runs the function on this thread, waits, and throws what the call fails with. */
    <T> T transactAndWait(Function<Transaction, T> function);
}
