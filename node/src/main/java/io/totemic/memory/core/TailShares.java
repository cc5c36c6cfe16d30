/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides memory among log tails. Each may have an equal share, and whatever the others leave unused.
 *
 * @param <T> the owner of a tail
 */
public final class TailShares<T> {
    /** Owners are asked to trim only after the excess has grown by so much, since finding them takes a search. */
    private static final long EXCESS_STEP_BYTES = 128 * 1024;

    private final Map<T, Long> lengths = new LinkedHashMap<>();
    private long bytes;
    private long knownExcess;

    /** The length of all tails. */
    public long bytes() {
        return bytes;
    }

    /** Notes the length of a tail, and returns the length that it may have while all share {@code poolBytes}. */
    public long allow(final T owner, final long tailBytes, final long poolBytes) {
        final Long before = lengths.put(owner, tailBytes);
        bytes += tailBytes - (before == null ? 0 : before);
        return Math.max(poolBytes / lengths.size(), poolBytes - (bytes - tailBytes));
    }

    /** The tail is gone. */
    public void remove(final T owner) {
        final Long before = lengths.remove(owner);
        bytes -= before == null ? 0 : before;
    }

    /** The owners that must call {@link #allow} again because the tails exceed the pool; usually none. */
    public List<T> takeTooLong(final long poolBytes) {
        final long excess = Math.max(0, bytes - poolBytes);
        if (excess < knownExcess + EXCESS_STEP_BYTES) {
            knownExcess = Math.min(knownExcess, excess);
            return List.of();
        }
        knownExcess = excess;
        return lengths.entrySet().stream()
                .filter(tail -> tail.getValue() > poolBytes / lengths.size())
                .map(Map.Entry::getKey)
                .toList();
    }
}
