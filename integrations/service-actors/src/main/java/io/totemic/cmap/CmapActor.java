/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapRefusal;
import io.totemic.cmap.core.CmapStore;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import io.totemic.cmap.core.WritableKeys;
import io.totemic.protocol.Effects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The configuration map of one node; accepts {@link Cmap.Command}. Its core is {@link CmapStore}.
 *
 * <p>Statistics are read from their source on request, and only once for all requests within a tenth of a second.
 * Subscribers of statistics are notified of the differences between regular readings.
 */
public final class CmapActor extends AbstractBehavior<Cmap.Command> {

    private static final Duration STATISTICS_ARE_FRESH = Duration.ofMillis(100);
    private static final Duration STATISTICS_ARE_COMPARED = Duration.ofMillis(1500);
    private static final List<String> SETTINGS = List.of("uidgid.", "logging.", "quorum.");
    private static final Cmap.Done DONE = new Cmap.Done();

    private record Subscription(long number, Cmap.Name map, CmapTracker tracker, ActorRef<Cmap.Changed> subscriber) {}

    private final TimerScheduler<Cmap.Command> timers;
    private final Statistics source;
    private final KeyRoom room;

    /** What each key that a user has written takes of the room. */
    private final Map<String, Integer> taken = new HashMap<>();

    private final CmapStore store = new CmapStore();
    private final Effects<CmapChange> changes = new Effects<>();
    private final TreeMap<Long, Subscription> subscriptions = new TreeMap<>();
    private long lastNumber;

    /** Readers that wait for statistics. */
    private final List<Consumer<SortedMap<String, CmapValue>>> waiting = new ArrayList<>();

    /** Null if they are outdated. */
    private SortedMap<String, CmapValue> statistics;

    /** Statistics at the last comparison. */
    private SortedMap<String, CmapValue> compared = Collections.emptySortedMap();

    /** The behaviour of an empty map, with statistics from {@code source} and limited room for the keys of users. */
    public static Behavior<Cmap.Command> create(final Statistics source, final KeyRoom room) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new CmapActor(context, timers, source, room)));
    }

    private CmapActor(
            final ActorContext<Cmap.Command> context,
            final TimerScheduler<Cmap.Command> timers,
            final Statistics source,
            final KeyRoom room) {
        super(context);
        this.room = room;
        this.timers = timers;
        this.source = source;
    }

    @Override
    public Receive<Cmap.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Cmap.Get.class, m -> {
                    read(m.map(), values -> {
                        final CmapValue value = values.get(m.key());
                        m.replyTo()
                                .tell(value == null ? new Cmap.Refused(CmapRefusal.NOT_EXIST) : new Cmap.Found(value));
                    });
                    return this;
                })
                .onMessage(Cmap.List.class, m -> {
                    read(m.map(), values -> m.replyTo().tell(new Cmap.Listed(CmapStore.below(values, m.prefix()))));
                    return this;
                })
                .onMessage(Cmap.Set.class, m -> write(m, m.map(), () -> set(m.key(), m.value())))
                .onMessage(Cmap.Delete.class, m -> write(m, m.map(), () -> set(m.key(), null)))
                .onMessage(Cmap.Adjust.class, m -> write(m, m.map(), () -> store.adjust(m.key(), m.step(), changes)))
                .onMessage(Cmap.Publish.class, m -> {
                    m.values().forEach((key, value) -> store.put(key, value, changes));
                    changes.drainTo(change -> tell(Cmap.Name.CONFIGURATION, change));
                    return this;
                })
                .onMessage(Cmap.Track.class, this::onTrack)
                .onMessage(Cmap.Untrack.class, m -> {
                    final boolean isKnown = subscriptions.remove(m.tracker()) != null;
                    m.replyTo().tell(isKnown ? DONE : new Cmap.Refused(CmapRefusal.NOT_EXIST));
                    return this;
                })
                .onMessage(Cmap.SubscriberEnded.class, m -> {
                    subscriptions.values().removeIf(each -> each.subscriber().equals(m.subscriber()));
                    return this;
                })
                .onMessage(Cmap.StatisticsRead.class, m -> {
                    statistics = m.values();
                    timers.startSingleTimer(new Cmap.StatisticsOld(), STATISTICS_ARE_FRESH);
                    final List<Consumer<SortedMap<String, CmapValue>>> readers = List.copyOf(waiting);
                    waiting.clear();
                    readers.forEach(reader -> reader.accept(m.values()));
                    return this;
                })
                .onMessage(Cmap.StatisticsOld.class, m -> {
                    statistics = null;
                    return this;
                })
                .onMessage(Cmap.CompareStatistics.class, m -> {
                    if (subscriptions.values().stream().anyMatch(each -> each.map() == Cmap.Name.STATISTICS)) {
                        read(Cmap.Name.STATISTICS, this::compare);
                    } else {
                        timers.cancel(new Cmap.CompareStatistics());
                    }
                    return this;
                })
                .build();
    }

    private Behavior<Cmap.Command> write(
            final Cmap.Request request, final Cmap.Name map, final Supplier<CmapRefusal> change) {
        final CmapRefusal refusal = map == Cmap.Name.CONFIGURATION ? change.get() : CmapRefusal.READ_ONLY;
        changes.drainTo(each -> tell(Cmap.Name.CONFIGURATION, each));
        request.replyTo().tell(refusal == null ? DONE : new Cmap.Refused(refusal));
        return this;
    }

    /** Sets a key, or deletes it if {@code value} is null. */
    private CmapRefusal set(final String key, final CmapValue value) {
        final int bytes = CmapStore.bytesOf(key, value);
        final int growth = bytes - taken.getOrDefault(key, 0);
        final boolean isAllowed =
                CmapStore.isKey(key) && !CmapStore.isReadOnly(key) && WritableKeys.refusalOf(key, value) == null;
        if (isAllowed && growth > 0 && !room.tryTake(growth, SETTINGS.stream().anyMatch(key::startsWith))) {
            return CmapRefusal.NO_ROOM;
        }
        final CmapRefusal refusal = value == null ? store.delete(key, changes) : store.set(key, value, changes);
        if (refusal == null) {
            room.release(Math.max(0, -growth));
            taken.compute(key, (same, before) -> value == null ? null : bytes);
        }
        return refusal;
    }

    private Behavior<Cmap.Command> onTrack(final Cmap.Track track) {
        final CmapRefusal refusal = refusalOf(track);
        if (refusal != null) {
            track.replyTo().tell(new Cmap.Refused(refusal));
            return this;
        }
        final long number = ++lastNumber;
        subscriptions.put(number, new Subscription(number, track.map(), track.tracker(), track.subscriber()));
        getContext().watchWith(track.subscriber(), new Cmap.SubscriberEnded(track.subscriber()));
        if (track.map() == Cmap.Name.STATISTICS && !timers.isTimerActive(new Cmap.CompareStatistics())) {
            timers.startTimerWithFixedDelay(new Cmap.CompareStatistics(), STATISTICS_ARE_COMPARED);
            // Keys that exist when tracking starts are not changes.
            read(Cmap.Name.STATISTICS, values -> compared = values);
        }
        track.replyTo().tell(new Cmap.Tracking(number));
        return this;
    }

    private static CmapRefusal refusalOf(final Cmap.Track track) {
        if (!track.tracker().isSane()) {
            return CmapRefusal.VALUE_RULE;
        }
        final boolean isTold = track.map() == Cmap.Name.CONFIGURATION
                || !track.tracker().isPrefix()
                || (track.tracker().wants(CmapTracker.ADD) && track.tracker().wants(CmapTracker.DELETE));
        return isTold ? null : CmapRefusal.NOT_SUPPORTED;
    }

    private void tell(final Cmap.Name map, final CmapChange change) {
        final Map<ActorRef<Cmap.Changed>, List<Long>> trackersOf = new LinkedHashMap<>();
        for (final Subscription subscription : subscriptions.values()) {
            if (subscription.map() == map && subscription.tracker().wants(change)) {
                trackersOf
                        .computeIfAbsent(subscription.subscriber(), first -> new ArrayList<>())
                        .add(subscription.number());
            }
        }
        trackersOf.forEach((subscriber, trackers) -> subscriber.tell(new Cmap.Changed(trackers, change)));
    }

    /** Passes a map to {@code reader}, at once unless it must be computed. */
    private void read(final Cmap.Name map, final Consumer<SortedMap<String, CmapValue>> reader) {
        if (map == Cmap.Name.CONFIGURATION) {
            reader.accept(store.all());
        } else if (statistics != null) {
            reader.accept(statistics);
        } else {
            waiting.add(reader);
            if (waiting.size() == 1) {
                getContext()
                        .pipeToSelf(
                                source.read(),
                                (values, failure) ->
                                        new Cmap.StatisticsRead(failure == null ? values : new TreeMap<>()));
            }
        }
    }

    private void compare(final SortedMap<String, CmapValue> values) {
        final SortedMap<String, CmapValue> before = compared;
        compared = values;
        final TreeSet<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(values.keySet());
        for (final String key : keys) {
            final CmapValue value = values.get(key);
            final CmapValue old = before.get(key);
            if (!Objects.equals(value, old)) {
                tell(Cmap.Name.STATISTICS, new CmapChange(key, value, old));
            }
        }
    }
}
