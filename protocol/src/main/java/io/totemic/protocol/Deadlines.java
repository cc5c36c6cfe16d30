/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.Arrays;

/**
 * Named timers as plain data. A core arms and cancels them; its actor polls for the next one and calls the core when it
 * is due.
 *
 * <p>Expired deadlines fire in declaration order of the enum, regardless of their times, so that a run is reproducible.
 *
 * @param <K> the timer names
 */
@SuppressWarnings("EnumOrdinal") // declaration order is the contract, and the index
@InternalApi
public final class Deadlines<K extends Enum<K>> {

    /** Returned by {@link #nextNs()} if no timer is armed. */
    public static final long NONE = Long.MAX_VALUE;

    private final K[] names;
    private final long[] dueNs;

    /** Creates the timers of one core, none of them armed. */
    public Deadlines(final Class<K> type) {
        names = type.getEnumConstants();
        dueNs = new long[names.length];
        Arrays.fill(dueNs, NONE);
    }

    /** Arms {@code name} for {@code atNs}, replacing an earlier time. */
    public void set(final K name, final long atNs) {
        dueNs[name.ordinal()] = atNs;
    }

    /** Moves an armed deadline to {@code atNs}, unless it is later already. */
    public void postpone(final K name, final long atNs) {
        if (atNs > dueNs[name.ordinal()]) {
            set(name, atNs);
        }
    }

    /** Disarms {@code name}; no effect if it is not armed. */
    public void cancel(final K name) {
        dueNs[name.ordinal()] = NONE;
    }

    /** Disarms all timers. */
    public void cancelAll() {
        Arrays.fill(dueNs, NONE);
    }

    /** Whether {@code name} is armed. */
    public boolean isArmed(final K name) {
        return dueNs[name.ordinal()] != NONE;
    }

    /** The earliest armed time in ns, or {@link #NONE}. */
    public long nextNs() {
        long next = NONE;
        for (final long due : dueNs) {
            next = Math.min(next, due);
        }
        return next;
    }

    /** Disarms and returns the first expired deadline in declaration order; null if none is due at {@code nowNs}. */
    public K pollExpired(final long nowNs) {
        for (int i = 0; i < dueNs.length; i++) {
            if (dueNs[i] <= nowNs && dueNs[i] != NONE) {
                dueNs[i] = NONE;
                return names[i];
            }
        }
        return null;
    }
}
