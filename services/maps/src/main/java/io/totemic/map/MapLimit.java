/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.budget.Footprint;
import io.totemic.budget.StateBudget;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.core.MapState;

/** How large a map may become: within its own limit, and within what the other states leave of the budget. */
final class MapLimit {
    private final StateBudget budget;
    private final String group;
    private final long ownLimitBytes;
    private boolean isChecked;

    MapLimit(final StateBudget budget, final String group, final long ownLimitBytes) {
        this.budget = budget;
        this.group = group;
        this.ownLimitBytes = ownLimitBytes;
    }

    /** The limit that the next write carries, so that all replicas decide the same. */
    long forWriteTo(final MapState state) {
        return Math.min(ownLimitBytes, budget.roomFor(group) - (heapBytesOf(state) - state.bytes()));
    }

    /** The size of the map in this state. */
    Footprint footprintOf(final MapState state) {
        return new Footprint(
                Footprint.Kind.MAP,
                heapBytesOf(state),
                state.bytes(),
                ownLimitBytes,
                state.entries().size());
    }

    private long heapBytesOf(final MapState state) {
        return state.heapBytes() + budget.bytesOf(state.padding());
    }

    /** Counts a write after which the map would have had this size, and explains its refusal. */
    NotDone<?, ?> onFull(final long bytes) {
        if (bytes <= ownLimitBytes) {
            return new NotDone<>(Reason.FULL, budget.onBudgetFull(group));
        }
        final String reason = "the map would have " + bytes + " bytes, its limit is " + ownLimitBytes
                + " (MapSettings.withLimitBytes)";
        budget.onStateFull(group, reason);
        return new NotDone<>(Reason.FULL, reason);
    }

    /** The node has started, so its budget is known. Warns once of a limit that the application has set in vain. */
    void onStarted() {
        if (!isChecked && ownLimitBytes != MapSettings.LIMIT_BYTES) {
            budget.checkLimit(group, ownLimitBytes);
        }
        isChecked = true;
    }
}
