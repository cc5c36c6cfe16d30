/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.budget.core.Padding;
import io.totemic.replicated.Place;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The retained events of a topic, and where others are missing.
 *
 * @param floor the place of the last event that was removed, or else where the topic began
 * @param removed how many events the retention has removed
 * @param breaks where new lives began. Events between a break and the event before it may have been lost.
 */
public record EventLog(
        TreePMap<Place, StoredEvent> events,
        Place floor,
        long removed,
        TreePSet<Place> breaks,
        long bytes,
        Padding padding) {

    /** A log without events. */
    public static EventLog after(final Place floor, final long removed, final TreePSet<Place> breaks) {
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
        return new EventLog(events, floor, removed, breaks.minus(end()).plus(place), bytes, padding);
    }

    /** Removes the oldest events until the rest is within all bounds. */
    EventLog within(final Retention retention, final long tick) {
        EventLog log = this;
        while (!log.events.isEmpty() && log.exceeds(retention, tick)) {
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
                breaks.tailSet(oldest.place()),
                bytes - oldest.bytes(),
                padding.minus(oldest.value().length()));
    }

    /** The place of the last event or break. */
    public Place end() {
        final Place ofEvents = events.isEmpty() ? floor : events.lastKey();
        return Objects.requireNonNullElse(breaks.higher(ofEvents), ofEvents);
    }

    /** The last place of the gap that follows this one; the same place if there is no gap. */
    Place skipGap(final Place after) {
        final Place start = after.compareTo(floor) < 0 ? floor : after;
        final Place nextBreak = breaks.higher(start);
        return nextBreak != null && following(start).isEmpty() ? nextBreak : start;
    }

    /** The next event, unless a break comes first. */
    Optional<StoredEvent> following(final Place place) {
        final Place nextBreak = breaks.higher(place);
        return Optional.ofNullable(events.higherEntry(place))
                .map(Map.Entry::getValue)
                .filter(event -> nextBreak == null || event.place().compareTo(nextBreak) < 0);
    }
}
