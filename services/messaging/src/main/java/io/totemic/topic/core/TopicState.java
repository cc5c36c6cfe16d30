/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.replicated.Place;
import io.totemic.replicated.core.Timed;
import java.util.Optional;
import org.pcollections.TreePSet;

/**
 * The state of a topic. Source: {@code docs/decisions/0115-topics.md}.
 *
 * @param configured empty until an application has set a retention
 * @param agreedAt the place of the last agreement of the replicas
 * @param last the place of the last command or agreement
 */
public record TopicState(EventLog log, Optional<Retention> configured, long tick, Place agreedAt, Place last)
        implements Timed {
    public static final TopicState EMPTY = new TopicState(
            EventLog.after(Place.NONE, 0, TreePSet.empty()), Optional.empty(), 0, Place.NONE, Place.NONE);

    /**
     * A restore, and a second life on one ring, keep the number of the life and skip more places than this. Otherwise
     * only repeated commands take places that this state does not see; so many in a row cost a needless gap.
     */
    private static final long SKIPPED_BY_NEW_LIFE = 8_192;

    public record Outcome(TopicState state, TopicResult result) {}

    public Retention retention() {
        return configured.orElse(Retention.DEFAULT);
    }

    @Override
    public boolean isTimed() {
        return retention().ageTicks() > 0 && !log.events().isEmpty();
    }

    /** Whether no subscriber can have had this place from this state or an earlier one, even as the end of a gap. */
    public boolean isBehind(final Place place) {
        return place.compareTo(last) > 0 && !place.equals(Page.justAfter(last));
    }

    public Outcome apply(final TopicCommand command, final Place place) {
        if (command instanceof TopicCommand.Publish publish) {
            return publish(publish, place);
        }
        if (command instanceof TopicCommand.Configure configure) {
            final Retention next = configure.retention();
            return new TopicState(log.within(next, tick), Optional.of(next), tick, agreedAt, place).accepted();
        }
        if (command instanceof TopicCommand.Tick next) {
            return next.number() == tick + 1
                    ? new TopicState(log.within(retention(), tick + 1), configured, tick + 1, agreedAt, place)
                            .accepted()
                    : new Outcome(with(log, place), new TopicResult.Ignored());
        }
        return with(log, place).accepted();
    }

    private Outcome publish(final TopicCommand.Publish command, final Place place) {
        final StoredEvent event = new StoredEvent(place, command.key(), command.value(), tick);
        if (event.bytes() > retention().bytes()) {
            return full(event.bytes(), place);
        }
        final EventLog next = log.plus(event).within(retention(), tick);
        return next.bytes() > Math.max(log.bytes(), command.roomBytes())
                ? full(next.bytes(), place)
                : with(next, place).accepted();
    }

    private Outcome full(final long bytes, final Place place) {
        return new Outcome(
                with(log, place), new TopicResult.Full(bytes, retention().bytes()));
    }

    private Outcome accepted() {
        return new Outcome(this, new TopicResult.Accepted(log.end()));
    }

    private TopicState with(final EventLog next, final Place place) {
        return new TopicState(next, configured, tick, agreedAt, place);
    }

    /** The replicas have agreed to go on from this state, which is how each life begins. */
    public TopicState agreed(final Place place) {
        if (last.equals(Place.NONE)) {
            return new TopicState(EventLog.after(place, 0, TreePSet.empty()), configured, tick, place, place);
        }
        final boolean isNewLife = place.life() != last.life() || place.index() - last.index() > SKIPPED_BY_NEW_LIFE;
        return new TopicState(isNewLife ? log.brokenAt(place) : log, configured, tick, place, place);
    }
}
