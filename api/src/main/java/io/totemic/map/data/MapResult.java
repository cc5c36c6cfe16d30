/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.replicated.Place;

/** The result of a command. */
public sealed interface MapResult {

    /**
     * All changes were made.
     *
     * @param version the version of the entries that were written. The place of the answer may be a later one, if the
     *     command was repeated
     * @param isFormerKnown false unless the write has asked for the former entry
     * @param former the entry that was under the key of the first change; null if there was none, or it is unknown
     */
    record Written(Place version, boolean isFormerKnown, Stored former) implements MapResult {
        /** Without the former entry. */
        public Written(final Place version) {
            this(version, false, null);
        }
    }

    /**
     * Nothing was changed, because the condition of a change does not hold.
     *
     * @param change index of the first such change
     * @param current the entry under its key; null if there is none
     */
    record Unmet(int change, Stored current) implements MapResult {}

    /**
     * Nothing was changed, because a {@link RangeCondition} does not hold.
     *
     * @param range index of the first such condition
     */
    record RangeChanged(int range) implements MapResult {}

    /**
     * Nothing was changed, because the fence of the write has seen a later token.
     *
     * @param latest that token
     */
    record Stale(Place latest) implements MapResult {}

    /**
     * Nothing was changed, because the map would be too large.
     *
     * @param bytes size of the map after the changes
     */
    record Full(long bytes) implements MapResult {}

    /**
     * The result of a tick.
     *
     * @param isNext whether it was the next one, and was counted
     */
    record Ticked(boolean isNext) implements MapResult {}
}
