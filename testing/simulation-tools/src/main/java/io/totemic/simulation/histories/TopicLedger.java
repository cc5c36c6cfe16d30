/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.data.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Builds the one log of a topic from what publishers and subscribers were told, and holds each subscriber against it.
 *
 * <ul>
 *   <li>Order: each event has one place in a life, after those of all events that were confirmed before its call.
 *   <li>Once: the places that a subscriber is told of grow, and it gets no event twice.
 *   <li>Confirmed: nobody sees an event that was refused, or that the log of another subscriber lacks. Only a
 *       later life may have an event that a lost one had no room for.
 *   <li>Complete: each event after the start of a subscriber is delivered or lies in a gap.
 *   <li>Told: in the end all subscribers reach the last event.
 *   <li>Retained: no event is gone before a bound demands it. Bounds: none stays beyond one.
 * </ul>
 */
final class TopicLedger {
    private record Publication(Duration calledAt, Place confirmedBefore) {}

    private final Supplier<Duration> clock;
    private final Retention retention;
    private final boolean mayLose;
    private final Map<Long, Publication> calls = new TreeMap<>();
    private final Map<Long, Place> places = new TreeMap<>();
    private final TreeMap<Place, Long> log = new TreeMap<>();
    private final Set<Long> confirmed = new HashSet<>();
    private final Set<Long> refused = new TreeSet<>();

    /** For each event that had no room, the latest life that was known then. */
    private final Map<Long, Long> fullInLife = new TreeMap<>();

    private final List<TopicReader> readers = new ArrayList<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final Map<String, String> firstMistakes = new LinkedHashMap<>();
    private Place lastConfirmed = Place.NONE;

    /** The topic must keep what {@code retention} allows, and nothing more. */
    TopicLedger(final Supplier<Duration> clock, final Retention retention, final boolean mayLose) {
        this.clock = clock;
        this.retention = retention;
        this.mayLose = mayLose;
    }

    /** Keys differ in length, so that the bound of bytes is not one of events. */
    static String keyOf(final long number) {
        return number % 3 + "/" + "k".repeat(40 * (int) (number % 7));
    }

    private static long bytesOf(final long number) {
        return 200L + keyOf(number).length() + Long.BYTES;
    }

    Duration now() {
        return clock.get();
    }

    long lastCall() {
        return calls.size();
    }

    long onCalled() {
        calls.put(lastCall() + 1, new Publication(now(), lastConfirmed));
        return lastCall();
    }

    void onConfirmed(final long number, final Place place) {
        count("events");
        confirmed.add(number);
        lastConfirmed = place.compareTo(lastConfirmed) > 0 ? place : lastConfirmed;
        enter(number, place);
    }

    void onFailed(final long number, final Throwable failure) {
        if (failure.getCause() instanceof NotDoneException notDone) {
            count("calls " + notDone.reason());
            if (notDone.reason() != Reason.UNKNOWN) {
                refused.add(number);
            }
            if (notDone.reason() == Reason.FULL && !log.isEmpty()) {
                fullInLife.put(number, log.lastKey().life());
            }
        } else {
            check(false, () -> "Answers: a call has failed with " + failure);
        }
    }

    void onDelivered(final long number, final Place place) {
        count("deliveries");
        enter(number, place);
    }

    private void enter(final long number, final Place place) {
        places.putIfAbsent(number, place);
        // A new life moves the last events of the one before. No subscriber may get them twice; see TopicReader.
        final boolean isMoved = mayLose && places.get(number).life() != place.life();
        log.putIfAbsent(place, number);
        check(
                (isMoved || places.get(number).equals(place)) && log.get(place) == number,
                () -> "Order: event " + number + " is at " + places.get(number) + " and at " + place
                        + ", the place of event " + log.get(place));
        check(
                place.compareTo(calls.get(number).confirmedBefore) > 0,
                () -> "Order: event " + number + " at " + place + " has overtaken "
                        + calls.get(number).confirmedBefore);
    }

    void add(final TopicReader reader) {
        readers.add(reader);
    }

    /** Where any subscriber has got to, as if it had stored that for its successor. */
    Place anyStoredPlace(final SplittableRandom random) {
        return readers.isEmpty()
                ? Place.NONE
                : Objects.requireNonNullElse(readers.get(random.nextInt(readers.size())).reached, lastConfirmed);
    }

    boolean hasCaughtUp(final TopicReader reader) {
        return reader.reached != null
                && log.tailMap(reader.reached, false).values().stream()
                        .noneMatch(number -> keyOf(number).startsWith(reader.prefix));
    }

    void checkBounds(final Set<Place> retained) {
        final long bytes =
                retained.stream().mapToLong(place -> bytesOf(log.get(place))).sum();
        check(
                retained.size() <= retention.events() && bytes <= retention.bytes(),
                () -> "Bounds: " + retained.size() + " events of " + bytes + " bytes exceed " + retention);
    }

    /** A node that was cut off with the event under way may have had room for it, and the new life may be its state. */
    private boolean hasOutlivedItsRefusal(final long number) {
        return mayLose && places.get(number).life() > fullInLife.getOrDefault(number, Long.MAX_VALUE);
    }

    void checkSubscribers() {
        refused.forEach(number -> check(
                !places.containsKey(number) || hasOutlivedItsRefusal(number),
                () -> "Confirmed: event " + number + " was refused, and delivered"));
        for (final TopicReader reader : readers) {
            if (reader.start != null && reader.reached.compareTo(reader.start) >= 0) {
                checkComplete(reader);
                if (!mayLose) {
                    checkRetained(reader);
                }
            }
        }
    }

    private void checkComplete(final TopicReader reader) {
        final Map<Place, Long> owed = new TreeMap<>(log.subMap(reader.start, false, reader.reached, true));
        reader.delivered.forEach(owed::remove);
        reader.gaps.forEach(gap -> eventsIn(gap).keySet().forEach(owed::remove));
        owed.forEach((place, number) -> check(
                !keyOf(number).startsWith(reader.prefix),
                () -> (confirmed.contains(number) ? "Complete: " : "Confirmed: ") + reader + " has passed event "
                        + number + " at " + place + " without a gap"));
        if (reader.from instanceof From.Now) {
            reader.user
                    .firstAfter(reader.lastCallBefore)
                    .ifPresent(own -> check(
                            own.compareTo(reader.start) > 0,
                            () -> "Complete: " + reader + " began after its own later event " + own));
        }
    }

    private NavigableMap<Place, Long> eventsIn(final TopicReader.Gap gap) {
        return gap.after().compareTo(gap.before()) < 0
                ? log.subMap(gap.after(), false, gap.before(), false)
                : Collections.emptyNavigableMap();
    }

    private void checkRetained(final TopicReader reader) {
        if (reader.from instanceof From.Oldest) {
            Optional.ofNullable(log.floorKey(reader.start)).ifPresent(gone -> checkRemoval(gone, reader.startedAt));
        }
        for (final TopicReader.Gap gap : reader.gaps) {
            eventsIn(gap).descendingKeySet().stream()
                    .filter(place -> !reader.user.cannotDecode(log.get(place)))
                    .findFirst()
                    .ifPresent(gone -> checkRemoval(gone, gap.toldAt()));
        }
    }

    /** An event of which nobody has learnt the place may have been among the later ones. */
    private void checkRemoval(final Place gone, final Duration by) {
        count("removals checked");
        final LongSummaryStatistics since = calls.keySet().stream()
                .takeWhile(number -> calls.get(number).calledAt.compareTo(by) <= 0)
                .filter(number -> !refused.contains(number)
                        && places.getOrDefault(number, gone).compareTo(gone) >= 0)
                .mapToLong(TopicLedger::bytesOf)
                .summaryStatistics();
        final Duration age = by.minus(calls.get(log.get(gone)).calledAt);
        check(
                since.getCount() > retention.events()
                        || since.getSum() > retention.bytes()
                        || (retention.ageTicks() > 0 && age.toSeconds() >= retention.ageTicks()),
                () -> "Retained: the event at " + gone + " is gone after " + age + " and " + since.getCount()
                        + " events, within " + retention);
    }

    /** Notes only the first mistake of each kind. */
    void check(final boolean holds, final Supplier<String> mistake) {
        if (!holds) {
            final String text = mistake.get();
            firstMistakes.putIfAbsent(text.substring(0, text.indexOf(':')), text);
        }
    }

    List<String> mistakes() {
        return List.copyOf(firstMistakes.values());
    }

    void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    SortedMap<String, Long> counts() {
        return counts;
    }
}
