/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Sweeps;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.memory.Footprint;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.HostingMachine;
import io.totemic.replicated.engine.TimedMachine;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** {@link MapState} as a replicated state machine. */
final class MapMachine
        implements HostingMachine<MapState, MapCommand, MapResult>, TimedMachine<MapState, MapCommand, MapResult> {
    static final String ENTRIES = "entries";
    static final String STALLED = "stalled";

    private final MapState initial;
    private final Function<MapState, Footprint> sizes;
    private final Function<Bytes, ?> keys;
    private final Function<Stored, ?> values;
    private final LongSupplier stalled;

    /** {@code keys} and {@code values} decode entries for operators, and {@link Relay} counts what is stalled. */
    MapMachine(
            final MapState initial,
            final Function<MapState, Footprint> sizes,
            final Function<Bytes, ?> keys,
            final Function<Stored, ?> values,
            final LongSupplier stalled) {
        this.stalled = stalled;
        this.initial = initial;
        this.sizes = sizes;
        this.keys = keys;
        this.values = values;
    }

    @Override
    public MapState initialState() {
        return initial;
    }

    @Override
    public Applied<MapState, MapResult> apply(
            final MapState state, final MapCommand command, final GroupMember sender, final Place place) {
        final MapState.Outcome outcome = switch (command) {
            case MapCommand.Write write -> state.write(write, sender, place);
            case MapCommand.Tick tick -> state.tick(tick, place);
            case MapCommand.Delivered delivered -> state.forget(delivered, place);
        };
        return new Applied<>(outcome.state(), outcome.result());
    }

    @Override
    public MapState retain(final MapState state, final SortedSet<GroupMember> stayed, final Place place) {
        return (stayed.contains(LogEntry.Agreed.THIRD_EDITION) ? state : beforeThirdEdition(state))
                .retain(stayed, place);
    }

    /** Only for a round in a log that a release before 0.6 has stored. */
    MapState beforeThirdEdition(final MapState state) {
        return state.with(state.fences().with(Sweeps.NONE));
    }

    @Override
    public MapState release(final MapState state, final GroupMember guest, final boolean isPlanned, final Place place) {
        return state.release(guest, place);
    }

    @Override
    public long bytesOf(final MapResult result) {
        final Stored entry = result instanceof MapResult.Written written
                ? written.former()
                : result instanceof MapResult.Unmet unmet ? unmet.current() : null;
        return entry == null ? 0 : entry.value().length();
    }

    @Override
    public MapState beginningAt(final MapState state, final Place place) {
        return state.beginningAt(place);
    }

    @Override
    public MapState renumbered(final MapState state, final UnaryOperator<Place> places) {
        return state.renumbered(places);
    }

    @Override
    public MapResult renumberedResult(final MapResult result, final UnaryOperator<Place> places) {
        final UnaryOperator<Stored> entries = stored -> stored == null ? null : stored.renumbered(places);
        if (result instanceof MapResult.Written written) {
            return new MapResult.Written(
                    places.apply(written.version()), written.isFormerKnown(), entries.apply(written.former()));
        }
        return result instanceof MapResult.Unmet unmet
                ? new MapResult.Unmet(unmet.change(), entries.apply(unmet.current()))
                : result;
    }

    @Override
    public Timed timeOf(final MapState state) {
        return state;
    }

    @Override
    public MapCommand tick(final long number) {
        return new MapCommand.Tick(number);
    }

    @Override
    public boolean hasCounted(final MapResult result) {
        return result.equals(new MapResult.Ticked(true));
    }

    @Override
    public Content contentOf(final MapState state) {
        return contentOf(state, owner -> Optional.empty());
    }

    @Override
    public Content contentOf(final MapState state, final Function<GroupMember, Optional<GuestView>> guests) {
        final Function<String, Stream<Content.Row>> rows = from ->
                state.entries().tailMap(Bytes.of(from.getBytes(StandardCharsets.ISO_8859_1))).entrySet().stream()
                        .map(entry -> describe(entry.getKey(), entry.getValue(), state.tick(), guests));
        return new Content.Lists(state.entries().size(), state.bytes(), counts(), Map.of(ENTRIES, rows));
    }

    private Map<String, Long> counts() {
        final long messages = stalled.getAsLong();
        return messages == 0 ? Map.of() : Map.of(STALLED, messages);
    }

    @Override
    public Footprint footprintOf(final MapState state) {
        return sizes.apply(state);
    }

    private Content.Row describe(
            final Bytes key,
            final Stored stored,
            final long tick,
            final Function<GroupMember, Optional<GuestView>> guests) {
        final Optional<GuestView> client = Optional.ofNullable(stored.owner()).flatMap(guests);
        final Function<Content.Display, EntryView> view = display -> new EntryView(
                display.text().apply(() -> keys.apply(key)),
                display.text().apply(() -> values.apply(stored)),
                stored.value().length(),
                stored.version().toSortableString(),
                stored.endsAtTick() == Stored.NEVER ? null : stored.endsAtTick() - tick - 1,
                stored.owner() == null
                        ? null
                        : client.map(GuestView::host)
                                .orElse(stored.owner().node())
                                .unsigned(),
                display.isCurrent(),
                client.map(GuestView::name).orElse(null));
        return new Content.Row(new String(key.content(), StandardCharsets.ISO_8859_1), view);
    }
}
