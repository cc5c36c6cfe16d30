/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import org.pcollections.TreePMap;

/**
 * From which ticks the lifetimes of recent writes are counted.
 *
 * @param count number of writes with a lifetime so far
 * @param lastByTick for each tick, the number of the last write whose lifetime is counted from it
 * @param forgotten the number of the last write whose tick is no longer known
 */
public record Starts(long count, TreePMap<Long, Long> lastByTick, long forgotten) {
    /** So many past ticks are known. */
    static final int TICKS_KEPT = 8;

    public static final Starts NONE = new Starts(0, TreePMap.empty(), 0);

    public Starts plus(final long tick) {
        return new Starts(count + 1, lastByTick.plus(tick, count + 1), forgotten);
    }

    public Starts at(final long tick) {
        if (lastByTick.isEmpty() || lastByTick.firstKey() >= tick - TICKS_KEPT) {
            return this;
        }
        final long last = Collections.max(lastByTick.headMap(tick - TICKS_KEPT).values());
        return new Starts(count, lastByTick.tailMap(tick - TICKS_KEPT), Math.max(forgotten, last));
    }

    /** Whether {@link #leastSince} lacks a write. */
    boolean hasForgottenAnySince(final Starts earlier) {
        return forgotten > earlier.count;
    }

    /** The least tick of the writes that came after {@code earlier}. */
    OptionalLong leastSince(final Starts earlier) {
        if (count != earlier.count) {
            for (final Map.Entry<Long, Long> last : lastByTick.entrySet()) {
                if (last.getValue() > earlier.count) {
                    return OptionalLong.of(last.getKey());
                }
            }
        }
        return OptionalLong.empty();
    }
}
