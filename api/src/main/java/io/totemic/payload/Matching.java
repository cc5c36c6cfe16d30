/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Gives each value a place of its own that it fits. Taking the first free place is not enough: a value that fits
 * several places could take the only one of another value.
 */
final class Matching<V, P> {
    private final List<P> places;
    private final BiPredicate<V, P> fits;

    /** For each place, its value or null. */
    private final List<V> occupants;

    private Matching(final List<P> places, final BiPredicate<V, P> fits) {
        this.places = places;
        this.fits = fits;
        occupants = new ArrayList<>(Collections.nCopies(places.size(), null));
    }

    /** Whether all values find a place. */
    static <V, P> boolean isComplete(final List<V> values, final List<P> places, final BiPredicate<V, P> fits) {
        final Matching<V, P> matching = new Matching<>(places, fits);
        return values.stream().allMatch(value -> matching.place(value, new BitSet()));
    }

    /** Takes a free place, or else one whose occupant can move to a place that has not been tried. */
    private boolean place(final V value, final BitSet tried) {
        for (int i = 0; i < places.size(); i++) {
            if (occupants.get(i) == null && fits.test(value, places.get(i))) {
                occupants.set(i, value);
                return true;
            }
        }
        for (int i = 0; i < places.size(); i++) {
            if (occupants.get(i) != null && !tried.get(i) && fits.test(value, places.get(i))) {
                tried.set(i);
                if (place(occupants.get(i), tried)) {
                    occupants.set(i, value);
                    return true;
                }
            }
        }
        return false;
    }
}
