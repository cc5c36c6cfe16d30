/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Change;
import java.time.Duration;

/**
 * How long an entry remains if nobody removes it. A put without a condition sets it anew.
 *
 * <p>Time is counted in the order of the commands, in whole seconds that only pass while the map serves. So an entry
 * lives at least as long as it should, whatever the time of day is. However long that is, it ends up to about two
 * seconds late, and later by every interruption: nobody loses an entry because the cluster did not let him refresh it.
 * If something must end at an instant, such as a credential, write the instant into the value and compare it when you
 * read.
 *
 * @param atLeast null if time does not remove the entry
 * @param isWhileHere whether the entry is removed when the map on the node that wrote it stops, or when that node is
 *     not among those that continue with quorum
 */
public record Lifetime(Duration atLeast, boolean isWhileHere) {

    /** Until it is removed. */
    public static final Lifetime FOREVER = new Lifetime(null, false);

    /** As long as the node that wrote it takes part. */
    public static final Lifetime EPHEMERAL = new Lifetime(null, true);

    private static final long TICKS_MAX = 1L << 50;

    /**
     * Requires a positive duration.
     *
     * @throws IllegalArgumentException if it is zero or negative
     */
    public Lifetime {
        if (atLeast != null && (atLeast.isNegative() || atLeast.isZero())) {
            throw new IllegalArgumentException("lifetime is " + atLeast + ", must be greater than zero");
        }
    }

    /** A time to live: at least this long. */
    public static Lifetime ttl(final Duration time) {
        return new Lifetime(time, false);
    }

    /** The same time, but not longer than the node that wrote the entry takes part. */
    public Lifetime whileHere() {
        return new Lifetime(atLeast, true);
    }

    /** The time in full ticks. */
    long ticks() {
        if (atLeast == null) {
            return Change.FOR_EVER;
        }
        // A tick is a second.
        return Math.min(TICKS_MAX, atLeast.getSeconds()) + (atLeast.getNano() > 0 ? 1 : 0);
    }
}
