/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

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
        PUT_KEEPING_LIFETIME
    }
}
