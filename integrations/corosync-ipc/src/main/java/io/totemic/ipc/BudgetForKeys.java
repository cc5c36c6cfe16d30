/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.KeyRoom;
import io.totemic.memory.ClientBudget;

/** The share of the budget for the keys that clients write. */
final class BudgetForKeys implements KeyRoom {

    private final ClientBudget budget;
    private final ClientBudget.Account account;

    BudgetForKeys(final ClientBudget budget) {
        this.budget = budget;
        account = budget.open(ClientBudget.Use.KEYS);
    }

    @Override
    public boolean tryTake(final long bytes, final boolean isSetting) {
        // Keys have a small share, which messages that pass must not take away.
        final boolean fitsShare = account.heldBytes() + bytes <= budget.mostBytes(ClientBudget.Use.KEYS);
        final boolean isTaken = (fitsShare || isSetting) && account.tryTake(bytes, true);
        if (!isTaken) {
            budget.onRefused("a key of the configuration map");
        }
        return isTaken;
    }

    @Override
    public void release(final long bytes) {
        account.release(bytes);
    }
}
