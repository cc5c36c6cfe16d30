/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.replicated.Place;

/**
 * Gives new numbers to the entries of an earlier life that may never have been confirmed. Replicas that are lost may
 * have given the same numbers to other entries. The new numbers keep the order, and come before all others of the new
 * life. Source: {@code docs/decisions/0125-numbers-never-repeat.md}.
 *
 * @param confirmed the entries of its life after this one get new numbers
 * @param life the new life
 * @param offset is added to their indexes
 */
public record Renumbering(Mark confirmed, long life, long offset) {

    /** The new number of this entry; its old one if it was confirmed. */
    public Mark of(final Mark entry) {
        return entry.life() == confirmed.life() && Long.compareUnsigned(entry.index(), confirmed.index()) > 0
                ? new Mark(life, entry.index() + offset)
                : entry;
    }

    public Place of(final Place place) {
        final Mark next = of(new Mark(place.life(), place.index()));
        return new Place(next.life(), next.index());
    }
}
