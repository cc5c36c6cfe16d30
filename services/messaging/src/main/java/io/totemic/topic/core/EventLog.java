/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.memory.core.Padding;
import io.totemic.protocol.Invariants;
import io.totemic.replicated.Place;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The retained events of a topic, and where others are missing.
 *
 * @param floor the place of the last event that was removed, or else where the topic began
 * @param removed how many events the retention has removed
 * @param breaks where new lives began, by their places
 */
public record EventLog(
        TreePMap<Place, StoredEvent> events,
        Place floor,
        long removed,
        TreePMap<Place, Break> breaks,
        long bytes,
        Padding padding) {

    public EventLog {
        Invariants.check(events.isEmpty() ? bytes == 0 : bytes > 0, "the size of the topic does not match its events");
    }

    /** A log without events. */
    public static EventLog after(final Place floor, final long removed, final TreePMap<Place, Break> breaks) {
        return new EventLog(TreePMap.empty(), floor, removed, breaks, 0, Padding.NONE);
    }

    public EventLog plus(final StoredEvent event) {
        return new EventLog(
                events.plus(event.place(), event),
                floor,
                removed,
                breaks,
                bytes + event.bytes(),
                padding.plus(event.value().length()));
    }

    /** Breaks with no event between them become one, which bounds their number. */
    EventLog brokenAt(final Place place) {
        return new EventLog(events, floor, removed, breaks.minus(end()).plus(place, Break.at(place)), bytes, padding);
    }

    /** Adds a break, and moves the events after its confirmed place behind it. */
    EventLog movedBehind(final Break next) {
        TreePMap<Place, StoredEvent> kept = events.headMap(next.confirmed(), true);
        Place place = next.place();
        for (final StoredEvent event : events.tailMap(next.confirmed(), false).values()) {
            place = Page.justAfter(place);
            kept = kept.plus(place, new StoredEvent(place, event.key(), event.value(), event.tick()));
        }
        Invariants.check(kept.size() == events.size(), "a new life must keep all %s events", events.size());
        // A subscriber that begins at the floor must not be taken for one of the earlier life.
        final Place start = floor.compareTo(next.confirmed()) > 0 ? next.place() : floor;
        return new EventLog(kept, start, removed, breaksBeyond(start).plus(next.place(), next), bytes, padding);
    }

    private TreePMap<Place, Break> breaksBeyond(final Place place) {
        TreePMap<Place, Break> rest = breaks;
        for (final Break each : breaks.headMap(place, true).values()) {
            rest = each.end().compareTo(place) > 0 ? rest : rest.minus(each.place());
        }
        return rest;
    }

    /** Removes the oldest events until the rest is within all bounds. */
    EventLog within(final Retention retention, final long tick) {
        EventLog log = this;
        while (!log.events.isEmpty() && log.exceeds(retention, tick)) {
            log = log.withoutOldest();
        }
        return log;
    }

    /** Removes the oldest events until the rest has at most this size, but never the newest one. */
    EventLog trimmedTo(final long mostBytes) {
        EventLog log = this;
        while (log.bytes > mostBytes && log.events.size() > 1) {
            log = log.withoutOldest();
        }
        return log;
    }

    private boolean exceeds(final Retention retention, final long tick) {
        return events.size() > retention.events()
                || bytes > retention.bytes()
                || (retention.ageTicks() > 0 && tick - oldest().tick() > retention.ageTicks());
    }

    private StoredEvent oldest() {
        return events.firstEntry().getValue();
    }

    private EventLog withoutOldest() {
        final StoredEvent oldest = oldest();
        return new EventLog(
                events.minusFirstEntry(),
                oldest.place(),
                removed + 1,
                breaksBeyond(oldest.place()),
                bytes - oldest.bytes(),
                padding.minus(oldest.value().length()));
    }

    /** The place of the last event or break. */
    public Place end() {
        final Place ofEvents = events.isEmpty() ? floor : events.lastKey();
        return Objects.requireNonNullElse(breaks.higherKey(ofEvents), ofEvents);
    }

    /** The place of the last event or break up to this one, or else the floor. */
    Place knownUpTo(final Place place) {
        return Stream.of(floor, events.floorKey(place), breaks.floorKey(place))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** The last place of the gap that follows this one; the same place if there is no gap. */
    Place skipGap(final Place after) {
        final Map.Entry<Place, Break> ahead = breaks.higherEntry(after);
        final boolean mayHaveHadMoved =
                ahead != null && after.compareTo(ahead.getValue().confirmed()) > 0;
        final Place passed = mayHaveHadMoved ? ahead.getValue().end() : after;
        final Place start = passed.compareTo(floor) < 0 ? floor : passed;
        final Place nextBreak = breaks.higherKey(start);
        return nextBreak != null && following(start).isEmpty() ? nextBreak : start;
    }

    /** The next event, unless a break comes first. */
    Optional<StoredEvent> following(final Place place) {
        final Place nextBreak = breaks.higherKey(place);
        return Optional.ofNullable(events.higherEntry(place))
                .map(Map.Entry::getValue)
                .filter(event -> nextBreak == null || event.place().compareTo(nextBreak) < 0);
    }
}
