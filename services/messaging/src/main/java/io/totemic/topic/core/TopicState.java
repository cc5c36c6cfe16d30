/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.map.data.Bytes;
import io.totemic.protocol.RareBranch;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Starts;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The state of a topic. Source: {@code docs/decisions/0115-topics.md}.
 *
 * @param configured empty until an application has set a retention
 * @param agreedAt the place of the last agreement of the replicas
 * @param last the place of the last command or agreement
 * @param confirmed how far the log is known to be confirmed; {@link Place#NONE} until a publisher has said so
 * @param starts only paces the ticks of this node. It is not stored, and states are equal without it
 */
public record TopicState(
        EventLog log,
        Optional<Retention> configured,
        long tick,
        Place agreedAt,
        Place last,
        Place confirmed,
        Starts starts)
        implements Timed {

    private static final int PAGE_EVENTS_MAX = 1_024;

    private static final int PAGE_BYTES_MAX = 256 * 1024;

    /** Bounds the time of a read whose prefix matches little. */
    private static final int SCANNED_MAX = 4_096;

    public static final TopicState EMPTY = new TopicState(
            EventLog.after(Place.NONE, 0, TreePMap.empty()), Optional.empty(), 0, Place.NONE, Place.NONE, Place.NONE);

    /**
     * A second life on one ring keeps the number of the first, and skips more places than this. Otherwise only repeated
     * commands take places that this state does not see; so many in a row cost a needless gap.
     */
    private static final long SKIPPED_BY_NEW_LIFE = 8_192;

    public record Outcome(TopicState state, TopicResult result) {}

    /** A state as it is stored. */
    public TopicState(
            final EventLog log,
            final Optional<Retention> configured,
            final long tick,
            final Place agreedAt,
            final Place last,
            final Place confirmed) {
        this(log, configured, tick, agreedAt, last, confirmed, Starts.NONE);
    }

    public Retention retention() {
        return configured.orElse(Retention.DEFAULT);
    }

    @Override
    public boolean isTimed() {
        return retention().ageTicks() > 0 && !log.events().isEmpty();
    }

    @Override
    public long nextEnd() {
        return log.events().firstEntry().getValue().tick() + retention().ageTicks() + 1;
    }

    /** Whether no subscriber can have had this place from this state or an earlier one, even as the end of a gap. */
    public boolean isBehind(final Place place) {
        return place.compareTo(last) > 0 && !place.equals(Page.justAfter(last));
    }

    /** Where the log ended at the last agreement. A place without an event could later pass for a lost event. */
    public Place endAtAgreement() {
        return agreedAt.compareTo(log.floor()) < 0 ? agreedAt : log.knownUpTo(agreedAt);
    }

    /** How many events this retention would remove at once. */
    public long eventsBeyond(final Retention next) {
        return log.within(next, tick).removed() - log.removed();
    }

    public boolean tracksConfirmed() {
        return !confirmed.equals(Place.NONE);
    }

    public TopicState confirmedUpTo(final Place place) {
        return place.compareTo(confirmed) > 0 && place.compareTo(last) <= 0
                ? new TopicState(log, configured, tick, agreedAt, last, place, starts)
                : this;
    }

    public Outcome apply(final TopicCommand command, final Place place) {
        if (command instanceof TopicCommand.Publish publish) {
            // Subscribers may have had this event in the life that was lost.
            final boolean isOfEarlierLife = !publish.confirmed().equals(Place.NONE)
                    && publish.confirmed().life() != place.life();
            RareBranch.EVENT_OF_A_LOST_LIFE_REPEATED.reachIf(isOfEarlierLife);
            return isOfEarlierLife
                    ? ignored(place)
                    : confirmedUpTo(publish.confirmed()).publish(publish, place);
        }
        if (command instanceof TopicCommand.Configure configure) {
            final Retention next = configure.retention();
            final EventLog kept = log.within(next, tick);
            return new Outcome(
                    new TopicState(kept, Optional.of(next), tick, agreedAt, place, confirmed, starts),
                    new TopicResult.Configured(kept.end(), retention(), next));
        }
        if (command instanceof TopicCommand.Tick next) {
            return next.number() == tick + 1
                    ? new TopicState(
                                    log.within(retention(), tick + 1),
                                    configured,
                                    tick + 1,
                                    agreedAt,
                                    place,
                                    confirmed,
                                    starts.at(tick + 1))
                            .accepted()
                    : ignored(place);
        }
        return with(command instanceof TopicCommand.Trim trim ? trimmed(log, trim.keepBytes()) : log, place)
                .accepted();
    }

    /** A size may have been chosen since the sender looked. */
    private EventLog trimmed(final EventLog events, final long keepBytes) {
        return retention().bytes() == Retention.DEFAULT.bytes() ? events.trimmedTo(keepBytes) : events;
    }

    private Outcome publish(final TopicCommand.Publish command, final Place place) {
        final StoredEvent event = new StoredEvent(place, command.key(), command.value(), tick);
        if (event.bytes() > retention().bytes()) {
            return full(event.bytes(), place);
        }
        final EventLog next = trimmed(log.plus(event).within(retention(), tick), command.keepBytes());
        return next.bytes() > Math.max(log.bytes(), command.roomBytes())
                ? full(next.bytes(), place)
                : new TopicState(next, configured, tick, agreedAt, place, confirmed, starts.plus(tick)).accepted();
    }

    private Outcome full(final long bytes, final Place place) {
        return new Outcome(
                with(log, place), new TopicResult.Full(bytes, retention().bytes()));
    }

    private Outcome ignored(final Place place) {
        return new Outcome(with(log, place), new TopicResult.Ignored());
    }

    private Outcome accepted() {
        return new Outcome(this, new TopicResult.Accepted(log.end()));
    }

    private TopicState with(final EventLog next, final Place place) {
        return new TopicState(next, configured, tick, agreedAt, place, confirmed, starts);
    }

    /** The replicas have agreed to go on from this state, which is how each life begins. */
    public TopicState agreed(final Place place) {
        if (last.equals(Place.NONE)) {
            return new TopicState(
                    EventLog.after(place, 0, TreePMap.empty()), configured, tick, place, place, confirmed, starts);
        }
        final boolean isNewLife = place.life() != last.life() || place.index() - last.index() > SKIPPED_BY_NEW_LIFE;
        if (!isNewLife) {
            return resumed(place);
        }
        return new TopicState(
                logOfNewLife(place), configured, tick, place, place, tracksConfirmed() ? place : Place.NONE, starts);
    }

    /** The same life goes on at this place, however far ahead that is. */
    public TopicState resumed(final Place place) {
        return new TopicState(log, configured, tick, place, place, confirmed, starts);
    }

    /** Events that may be unconfirmed get the places up to the first of the new life, which no command has had. */
    private EventLog logOfNewLife(final Place first) {
        final int moved =
                tracksConfirmed() ? log.events().tailMap(confirmed, false).size() : 0;
        final Place start = new Place(first.life(), first.index() - moved);
        RareBranch.UNCONFIRMED_EVENTS_MOVED.reachIf(moved > 0);
        // Within one ring, replicas differ only in how far they got.
        return last.life() < first.life() && start.compareTo(first) < 0
                ? log.movedBehind(new Break(start, confirmed, first))
                : log.brokenAt(first);
    }

    /**
     * A subscriber stands at an event. If this topic has none there, and has skipped that place, the event was lost in
     * a revert of the disks. Returns the place of the last event before it then, and otherwise the same place.
     */
    private Place beforeLoss(final Place after) {
        final Place next = Objects.requireNonNullElse(log.events().ceilingKey(after), last);
        final Place known = log.knownUpTo(after);
        final boolean isSkipped = after.life() == next.life() && next.index() - after.index() > SKIPPED_BY_NEW_LIFE;
        return isSkipped && known.life() == after.life() && log.skipGap(after).equals(after) ? known : after;
    }

    /** The state must be the latest of all if it {@link #isBehind} that place. */
    public Page page(final Place after, final Bytes prefix) {

        final Place start = isBehind(after) ? log.floor() : log.skipGap(beforeLoss(after));

        final List<StoredEvent> found = new ArrayList<>();
        Place reached = start;
        long bytes = 0;
        for (int scanned = 0;
                scanned < SCANNED_MAX && found.size() < PAGE_EVENTS_MAX && bytes < PAGE_BYTES_MAX;
                scanned++) {
            final Optional<StoredEvent> event = log.following(reached);
            if (event.isEmpty()) {
                break;
            }
            reached = event.get().place();
            if (event.get().hasPrefix(prefix)) {
                found.add(event.get());
                bytes += event.get().bytes();
            }
        }
        return new Page(
                after,
                start.equals(after) ? Optional.empty() : Optional.of(Page.justAfter(start)),
                found,
                reached,
                reached.compareTo(log.end()) < 0);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof TopicState state && stored().equals(state.stored());
    }

    @Override
    public int hashCode() {
        return stored().hashCode();
    }

    private List<Object> stored() {
        return List.of(log, configured, tick, agreedAt, last, confirmed);
    }
}
