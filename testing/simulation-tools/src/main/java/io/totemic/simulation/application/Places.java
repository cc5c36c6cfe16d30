/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import java.util.HashMap;
import java.util.Map;

/** The revisions of a map, the ids of a queue or the places of a topic. None may go back, or name two things. */
final class Places {
    private final String kind;
    private final Findings findings;
    private final Map<String, String> things = new HashMap<>();
    private Place greatest = Place.NONE;

    /** {@code kind} is the name of the check, such as {@code Revisions}. */
    Places(final String kind, final Findings findings) {
        this.kind = kind;
        this.findings = findings;
    }

    /** A call that begins now must get a greater place than this. */
    Place greatest() {
        return greatest;
    }

    /** A call has been confirmed, and {@code before} was the greatest place when it began. */
    void onConfirmed(final Place place, final String thing, final Place before) {
        findings.check(
                place.compareTo(before) > 0, () -> kind + ": " + thing + " has got " + place + " after " + before);
        onSeen(place, thing);
    }

    void onSeen(final Place place, final String thing) {
        onNamed(place.toString(), thing);
        greatest = place.compareTo(greatest) > 0 ? place : greatest;
    }

    /** The same for a place that is known only as text. */
    void onNamed(final String place, final String thing) {
        final String earlier = things.putIfAbsent(place, thing);
        findings.check(
                earlier == null || earlier.equals(thing),
                () -> kind + ": " + place + " names " + earlier + ", and also " + thing);
    }
}
