/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A change of one entry.
 *
 * @param value null unless the action writes one
 * @param ticks number of full ticks for which the entry lives at least; {@link #FOR_EVER} if time does not remove it
 * @param isOwned whether the entry ends with the replica that writes it
 */
public record Change(Bytes key, Condition condition, Action action, Bytes value, long ticks, boolean isOwned) {

    /** An entry with this lifetime is not removed by time. */
    public static final long FOR_EVER = 0;

    /** A change that writes no lifetime. */
    public static Change of(final Bytes key, final Condition condition, final Action action, final Bytes value) {
        return new Change(key, condition, action, value, FOR_EVER, false);
    }

    public static Change removalOfPrefix(final Bytes prefix) {
        return of(prefix, Condition.ANY, Action.REMOVE_PREFIX, null);
    }

    /** The keys that these changes write or check. */
    public static Reach reachOf(final List<Change> changes) {
        final Set<Bytes> keys = new LinkedHashSet<>();
        final List<Span> spans = new ArrayList<>(0);
        for (final Change change : changes) {
            if (change.action == Action.REMOVE_PREFIX) {
                spans.add(Span.of(change.key));
            } else {
                keys.add(change.key);
            }
        }
        return new Reach(keys, spans);
    }

    /** Whether one of these changes may write an entry that time removes. */
    public static boolean isAnyTimed(final List<Change> changes) {
        for (final Change change : changes) {
            if (change.ticks != FOR_EVER) {
                return true;
            }
        }
        return false;
    }

    /** Whether the replicas of release 0.6 could not make these changes. */
    @MixedWith(Level.V0_6)
    public static boolean isAnyAddition(final List<Change> changes) {
        return changes.stream().anyMatch(change -> change.action == Action.ADD);
    }

    /** The same change under other bytes. */
    public Change withKey(final Bytes other) {
        return new Change(other, condition, action, value, ticks, isOwned);
    }

    /** The same put with other bytes. */
    public Change withValue(final Bytes other) {
        return new Change(key, condition, action, other, ticks, isOwned);
    }

    /** The same change, provided that the entry is still this one; null stands for no entry. */
    public Change ifStill(final Stored current) {
        final Condition same = current == null ? Condition.ABSENT : Condition.version(current.version());
        return new Change(key, same, action, value, ticks, isOwned);
    }

    /** One change without a condition that does what this one and then {@code next} do. Each puts or removes. */
    public Change followedBy(final Change next) {
        if (next.action != Action.PUT_KEEPING_LIFETIME) {
            return next;
        }
        return action == Action.REMOVE
                ? new Change(key, Condition.ANY, Action.PUT, next.value, next.ticks, next.isOwned)
                : new Change(key, Condition.ANY, action, next.value, ticks, isOwned);
    }

    /** The same change with a longer lifetime, if time removes its entry. */
    public Change withSpareTicks(final int spare) {
        return ticks == FOR_EVER ? this : new Change(key, condition, action, value, ticks + spare, isOwned);
    }

    /** What happens to the entry. */
    public enum Action {
        /** Writes the value. */
        PUT,
        /** Removes the entry, if there is one. */
        REMOVE,
        /** Gives the entry, if there is one, a new lifetime. Its value and version remain. */
        TOUCH,
        /** Changes nothing: only the condition counts. */
        CHECK,
        /** Writes the value. An entry that exists keeps its lifetime. */
        PUT_KEEPING_LIFETIME,
        /** Adds the value to that of the entry, or to 0; see {@link Sums}. An entry that exists keeps its lifetime. */
        ADD,
        /** Removes all entries whose keys begin with the key of the change. */
        REMOVE_PREFIX;

        /** Whether a change with this action has a value. */
        public boolean hasValue() {
            return this == PUT || this == PUT_KEEPING_LIFETIME || this == ADD;
        }
    }
}
