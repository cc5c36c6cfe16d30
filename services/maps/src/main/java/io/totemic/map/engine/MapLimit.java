/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.MapSettings;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.core.MapState;
import io.totemic.memory.Footprint;
import io.totemic.memory.StateBudget;
import io.totemic.memory.StateLimit;
import io.totemic.replicated.StateLimits;

/** The size of a map, and its {@link StateLimit}. */
final class MapLimit {

    private static final Footprint.WhenFull WHEN_FULL = new Footprint.WhenFull(
            false,
            false,
            "writes that make it grow are refused: remove entries, or raise the limit with " + StateLimits.COMMAND
                    + " or MapSettings.withLimitBytes");
    private final StateLimit limit;
    private long storedBytes;
    private boolean isChecked;

    MapLimit(final StateBudget budget, final String group, final long ownLimitBytes) {
        limit = new StateLimit(
                budget, group, ownLimitBytes, "map", "MapSettings.withLimitBytes, or " + StateLimits.COMMAND);
    }

    /** The map stores this limit; 0 if it stores none. */
    void onStored(final long bytes) {
        storedBytes = bytes;
    }

    long storedBytes() {
        return storedBytes;
    }

    /** The limit that the next write carries, so that all replicas decide the same. */
    long forWriteTo(final MapState state) {
        return limit.unlessStored(storedBytes).forWrite(heapBytesOf(state) - state.bytes());
    }

    /** The size of the map in this state. */
    Footprint footprintOf(final MapState state) {
        return new Footprint(
                WHEN_FULL,
                heapBytesOf(state),
                state.bytes(),
                limit.ownBytes(),
                state.entries().size());
    }

    long heapBytesOf(final MapState state) {
        return state.heapBytes() + limit.budget().bytesOf(state.padding());
    }

    /** Counts a write after which the map would have had this size, and explains its refusal. */
    NotDone<?, ?> onFull(final long bytes) {
        return new NotDone<>(Reason.FULL, limit.unlessStored(storedBytes).onFull(bytes));
    }

    /** The node has started, so its budget is known. Warns once of a limit that the application has set in vain. */
    void onStarted() {
        if (!isChecked && limit.ownBytes() != MapSettings.LIMIT_BYTES) {
            limit.budget().checkLimit(limit.group(), limit.ownBytes());
        }
        isChecked = true;
    }
}
