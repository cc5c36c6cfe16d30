/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.Account;
import io.totemic.memory.Footprint;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.LogTail;

/** Keeps the account of one replica up to date, and its log tail within the budget. Part of the actor. */
final class BudgetShare<S> {
    private final Account account;
    private final StateMachine<S, ?, ?> machine;
    private final LogTail tail;
    private long tailBytes = -1;

    BudgetShare(final Account account, final StateMachine<S, ?, ?> machine, final LogTail tail) {
        this.account = account;
        this.machine = machine;
        this.tail = tail;
    }

    /**
     * Called after each step, before its clients are answered. Returns the size of the state.
     *
     * @param knowsLimit false on a keeper beside applications, whose limit may travel only in their commands
     */
    Footprint update(final S state, final boolean isServing, final boolean knowsLimit) {
        final Footprint told = InspectableMachine.footprintOf(machine, state);
        final Footprint size = told.equals(Footprint.NONE) ? Footprint.of(tail.stateBytes()) : told;
        final boolean isStored =
                machine instanceof InspectableMachine<S, ?, ?> inspectable && inspectable.storesLimit(state);
        account.update(knowsLimit || isStored ? size : size.withoutLimit(), isServing);
        if (account.takeTailRequest() || tail.bytes() != tailBytes || tail.takeShortage()) {
            tail.limitTo(account.allowTail(tail.bytes()));
            tailBytes = tail.bytes();
            account.allowTail(tailBytes);
        }
        return size;
    }
}
