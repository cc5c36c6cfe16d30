/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import io.totemic.replicated.StateLimits;

/**
 * How large a state may become: within its own limit, and within what the other states leave of the budget.
 *
 * @param noun what users call such a state
 * @param setting how they raise {@code ownBytes}
 */
@InternalApi
public record StateLimit(StateBudget budget, String group, long ownBytes, String noun, String setting) {

    /** The limit in force if the state stores this one, which is 0 if it stores none. */
    public StateLimit unlessStored(final long storedBytes) {
        return storedBytes == 0
                ? this
                : new StateLimit(budget, group, storedBytes, noun, "setLimitBytes, or " + StateLimits.COMMAND);
    }

    /**
     * The limit that the next write carries, so that all replicas decide the same.
     *
     * @param uncountedBytes the memory of the state beyond what its own limit counts
     */
    public long forWrite(final long uncountedBytes) {
        return Math.min(ownBytes, budget.roomFor(group) - uncountedBytes);
    }

    /** Counts a write after which the state would have had this size, and explains its refusal. */
    public String onFull(final long bytes) {
        if (bytes <= ownBytes) {
            return budget.onBudgetFull(group);
        }
        final String reason =
                "the " + noun + " would have " + bytes + " bytes, its limit is " + ownBytes + " (" + setting + ")";
        budget.onStateFull(group, reason);
        return reason;
    }
}
