/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Span;
import java.util.List;

/**
 * What a write says beside its changes. Nothing here may decide what becomes of an entry.
 *
 * @param wantsFormer whether the result is to have the entry that was under the key of the first change
 * @param hasCanonicalKeys whether the writer has spelled all keys as this build does, which spares decoding them
 * @param spareTicks how many of the ticks of each lifetime were added because the next tick was near; see {@code Pace}
 * @param turn what the write means for the line at its keys; null if nothing
 */
public record Hints(boolean wantsFormer, boolean hasCanonicalKeys, int spareTicks, Turn turn) {
    /** For a write that has nothing to add. */
    public static final Hints NONE = new Hints(false, false, 0, null);

    /**
     * Joins the line at the keys of the changes and at these spans, or leaves it. Counts only if the write is made.
     *
     * @param ticket tells the functions of one replica apart
     * @param lengthMs for how long the others are to give way at most; 0 to leave the line
     */
    public record Turn(long ticket, int lengthMs, List<Span> spans) {
        /** The end of the turn with this ticket. */
        public static Turn end(final long ticket) {
            return new Turn(ticket, 0, List.of());
        }
    }

    /** A copy that says this of the spelling of the keys. */
    public Hints withCanonicalKeys(final boolean areCanonical) {
        return new Hints(wantsFormer, areCanonical, spareTicks, turn);
    }
}
