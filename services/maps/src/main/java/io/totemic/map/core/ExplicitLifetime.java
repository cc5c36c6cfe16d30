/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Change;
import io.totemic.map.data.Stored;

/** The fallback for replicas that cannot keep a TTL: a write states the time that its entry has left, rounded up. */
public final class ExplicitLifetime {

    private ExplicitLifetime() {}

    public static Change of(final Change change, final MapState state) {
        if (change.action() != Change.Action.PUT_KEEPING_LIFETIME) {
            return change;
        }
        final Stored before = state.entries().get(change.key());
        long ticks = change.ticks();
        if (before != null) {
            ticks = before.endsAtTick() != Stored.NEVER
                    ? Math.max(1, before.endsAtTick() - state.tick() - 1)
                    : Change.FOR_EVER;
        }
        return new Change(
                change.key(),
                change.condition(),
                Change.Action.PUT,
                change.value(),
                ticks,
                before == null ? change.isOwned() : before.owner() != null);
    }
}
