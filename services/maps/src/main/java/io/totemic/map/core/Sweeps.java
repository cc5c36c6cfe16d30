/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/**
 * The fences that a map may forget, and what it remembers of those that it has forgotten. A sweep removes the fences
 * that nobody has used since the sweep before.
 *
 * @param count how many sweeps there have been
 * @param recent the names that were used since the last sweep
 * @param older those that the next sweep removes
 * @param highest the highest token that was swept
 */
public record Sweeps(long count, TreePSet<Bytes> recent, TreePSet<Bytes> older, Place highest) {

    public static final Sweeps NONE = new Sweeps(0, TreePSet.empty(), TreePSet.empty(), Place.NONE);

    boolean contains(final Bytes name) {
        return recent.contains(name) || older.contains(name);
    }

    /** The highest token that a later holder may have left under a name that has no fence now. */
    Place latestFor(final Testimony testimony) {
        return testimony.afterSweep() >= 0 && testimony.afterSweep() >= count - 1 ? Place.NONE : highest;
    }

    Sweeps afterUse(final Bytes name) {
        return recent.contains(name) ? this : new Sweeps(count, recent.plus(name), older.minus(name), highest);
    }

    Sweeps without(final Bytes name) {
        return new Sweeps(count, recent.minus(name), older.minus(name), highest);
    }

    Sweeps afterSweep(final Map<Bytes, Place> tokens) {
        final Place next = Stream.concat(Stream.of(highest), older.stream().map(tokens::get))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new Sweeps(count + 1, TreePSet.empty(), recent, next);
    }
}
