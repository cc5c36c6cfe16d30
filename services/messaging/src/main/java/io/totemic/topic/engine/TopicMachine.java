/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.memory.Footprint;
import io.totemic.memory.StateBudget;
import io.totemic.messaging.ShownValues;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.HostingMachine;
import io.totemic.replicated.engine.TimedMachine;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.spi.Content;
import io.totemic.topic.core.EventLog;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.StoredEvent;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@link TopicState} as a replicated state machine. */
final class TopicMachine
        implements HostingMachine<TopicState, TopicCommand, TopicResult>,
                TimedMachine<TopicState, TopicCommand, TopicResult> {

    private static final Footprint.WhenFull WHEN_FULL =
            new Footprint.WhenFull(true, false, "the oldest events are removed");

    private final StateBudget budget;
    private final ShownValues values;

    /** {@code values} decodes events for operators. */
    TopicMachine(final StateBudget budget, final ShownValues values) {
        this.budget = budget;
        this.values = values;
    }

    @Override
    public TopicState initialState() {
        return TopicState.EMPTY;
    }

    @Override
    public Applied<TopicState, TopicResult> apply(
            final TopicState state, final TopicCommand command, final GroupMember sender, final Place place) {
        final TopicState.Outcome outcome = state.apply(command, place);
        return new Applied<>(outcome.state(), outcome.result());
    }

    @Override
    public TopicState retain(final TopicState state, final SortedSet<GroupMember> stayed, final Place place) {
        return stayed.contains(LogEntry.Agreed.RESUMED) ? state.resumed(place) : state.agreed(place);
    }

    @Override
    public TopicState forBackup(final TopicState state) {
        return state.tracksConfirmed() ? state.confirmedUpTo(state.last()) : state;
    }

    @Override
    public boolean hasTaken(final TopicResult result) {
        return result instanceof TopicResult.Accepted;
    }

    @Override
    public Timed timeOf(final TopicState state) {
        return state;
    }

    @Override
    public TopicCommand tick(final long number) {
        return new TopicCommand.Tick(number);
    }

    @Override
    public boolean hasCounted(final TopicResult result) {
        return result instanceof TopicResult.Accepted;
    }

    @Override
    public Footprint footprintOf(final TopicState state) {
        final EventLog log = state.log();
        return new Footprint(
                WHEN_FULL,
                log.bytes() + budget.bytesOf(log.padding()),
                log.bytes(),
                state.retention().bytes(),
                log.events().size());
    }

    @Override
    public Content contentOf(final TopicState state) {
        final EventLog log = state.log();
        final Function<String, Stream<Content.Row>> rows =
                from -> log.events().tailMap(atOrBefore(from)).values().stream()
                        .map(this::describe)
                        .dropWhile(event -> event.position().compareTo(from) < 0);
        return new Content.Lists(
                log.events().size(), log.bytes(), Map.of("removed", log.removed()), Map.of(TopicType.EVENTS, rows));
    }

    /** An operator may name any text as a position. */
    private static Place atOrBefore(final String position) {
        return position.length() >= 32 && position.chars().limit(32).allMatch(HexFormat::isHexDigit)
                ? new Place(
                        HexFormat.fromHexDigitsToLong(position, 0, 16), HexFormat.fromHexDigitsToLong(position, 16, 32))
                : Place.NONE;
    }

    record TopicEventView(String place, String key, String value, int valueBytes, boolean isCurrent) {}

    private Content.Row describe(final StoredEvent event) {
        final String place = event.place().toSortableString();
        final Function<Content.Display, TopicEventView> view = display -> new TopicEventView(
                place,
                StoredEvent.textOf(event.key()),
                display.text().apply(() -> values.decode(event.value().content().clone())),
                event.value().length(),
                display.isCurrent());
        return new Content.Row(place, view);
    }
}
