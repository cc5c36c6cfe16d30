/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.protocol.SteadyClock;
import io.totemic.replicated.Place;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * When this replica applied the places that are tokens of locks, to the second. It is only shown to operators, and no
 * part of the state. A note for each second costs less than one for each lock. Safe from any thread.
 */
final class GrantTimes {

    private static final long PRECISION_MS = 1000;
    private static final int NOTES_MIN = 1024;

    /** The places from its key up to {@code last} were applied at about {@code atMs}. */
    private static final class Note {
        private final long atMs;
        private Place last;

        private Note(final long atMs) {
            this.atMs = atMs;
        }
    }

    private final SteadyClock clock;
    private TreeMap<Place, Note> notes = new TreeMap<>();
    private Note latest;
    private int sweptAt = NOTES_MIN;

    GrantTimes(final SteadyClock clock) {
        this.clock = clock;
    }

    /** A place is applied. {@code tokens} gives those of all locks in use, and is seldom asked. */
    synchronized void onApplied(final Place place, final Supplier<Stream<Place>> tokens) {
        final long atMs = clock.steadyMs();
        if (latest == null || atMs - latest.atMs >= PRECISION_MS || place.compareTo(latest.last) < 0) {
            if (notes.size() >= sweptAt) {
                final TreeMap<Place, Note> needed = new TreeMap<>();
                tokens.get()
                        .map(notes::floorEntry)
                        .filter(note -> note != null)
                        .forEach(note -> needed.put(note.getKey(), note.getValue()));
                notes = needed;
                sweptAt = Math.max(NOTES_MIN, 2 * notes.size());
            }
            latest = new Note(atMs);
            notes.put(place, latest);
        }
        latest.last = place;
    }

    /** In ms since 1970; empty if this replica has not applied the place. */
    synchronized Optional<Long> of(final Place token) {
        final Map.Entry<Place, Note> note = notes.floorEntry(token);
        return note == null || note.getValue().last.compareTo(token) < 0
                ? Optional.empty()
                : Optional.of(note.getValue().atMs + clock.stepMs());
    }
}
