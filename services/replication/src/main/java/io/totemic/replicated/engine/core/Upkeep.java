/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.map.data.Serial;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.Place;

/**
 * What a command does to a map, queue or topic beside the rules of its type. Stored logs are replayed, so these must
 * keep their meaning.
 */
public sealed interface Upkeep {

    /**
     * The tick in this command stands for so many. That holds only if the command directly follows the place that its
     * sender has seen, because a command in between may have begun a lifetime. Otherwise it is one tick.
     */
    record Leap(Place after, int ticks) implements Upkeep {
        public static final int TICKS_MAX = 255;

        public boolean isValidAt(final Place place) {
            return place.life() == after.life() && place.index() == after.index() + 1;
        }
    }

    /**
     * The command is a message from the outbox of a map. It is applied only if it is the next one from there.
     *
     * @param source the name of that map
     * @param after the message before it; {@link Serial#NONE} if the state is known to have all earlier ones
     */
    record Relayed(String source, Serial after, Serial serial) implements Upkeep, Demanding {
        @Override
        @MixedWith(Level.V0_6)
        public boolean isReadableAt(final Level level) {
            return level.hasTransactions();
        }
    }

    /** Stores the limit that all writers go by from now on; 0 leaves it to their settings again. */
    record Limit(long bytes) implements Upkeep {}
}
