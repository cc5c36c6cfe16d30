/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.core.Fences;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.memory.Footprint;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class MapCodecsTest {

    private static final Bytes KEY = Bytes.of(new byte[] {1, 2, 3});
    private static final Bytes VALUE = Bytes.of(new byte[] {4});
    private static final Place VERSION = new Place(7, 1L << 40);
    private static final GroupMember OWNER = new GroupMember(NodeId.of(5), 6);
    private static final Stored STORED = new Stored(VALUE, VERSION, Stored.NEVER, OWNER);

    private static final Fence FENCE = Fence.of("a", VERSION);

    private static final List<MapCommand> COMMANDS = List.of(
            new MapCommand.Tick(8),
            new MapCommand.Write(List.of(), 9, Hints.NONE, null, Testimony.NONE),
            new MapCommand.Write(
                    List.of(
                            new Change(KEY, Condition.version(VERSION), Change.Action.PUT, VALUE, 10, true),
                            new Change(KEY, Condition.ABSENT, Change.Action.REMOVE, null, 0, false),
                            new Change(KEY, Condition.PRESENT, Change.Action.TOUCH, null, 3, false),
                            new Change(KEY, Condition.ANY, Change.Action.CHECK, null, 0, false)),
                    9,
                    Hints.NONE,
                    null,
                    Testimony.NONE));

    private static final List<MapResult> RESULTS = List.of(
            new MapResult.Written(VERSION),
            new MapResult.Written(VERSION, true, null),
            new MapResult.Written(VERSION, true, STORED),
            new MapResult.Unmet(1, null),
            new MapResult.Unmet(2, STORED),
            new MapResult.Full(11),
            new MapResult.Stale(VERSION),
            new MapResult.Ticked(true),
            new MapResult.Ticked(false));

    private static final List<MapState> STATES = List.of(
            MapState.EMPTY,
            MapState.of(new TreeMap<>(Map.of(KEY, STORED, VALUE, new Stored(KEY, VERSION, 12, null))), 5));

    @Test
    void shouldReadWhatItWrites() {
        COMMANDS.forEach(command -> assertRead(MapCodecs.COMMANDS, command));
        RESULTS.forEach(result -> assertRead(MapCodecs.RESULTS, result));
        STATES.forEach(state -> assertRead(MapCodecs.STATES, state));
    }

    @Test
    void shouldWriteFormatThreeOnlyForAMapThatSweeps() {
        MapState state = MapState.EMPTY;
        for (int order = 1; order <= 30; order++) {
            final var write = new MapCommand.Write(
                    List.of(),
                    8_000,
                    Hints.NONE,
                    Fence.of("order " + order, new Place(1, order)),
                    new Testimony(0, true));
            assertThat(MapCodecs.COMMANDS.decode(MapCodecs.COMMANDS.encode(write)))
                    .isEqualTo(write);
            state = state.write(write, new GroupMember(NodeId.of(1), 1), new Place(2, order))
                    .state();
        }
        final byte[] stored = MapCodecs.STATES.encode(state);

        assertThat(state.fences().sweeps().highest()).isNotEqualTo(Place.NONE);
        assertThat(stored).startsWith(3);
        assertThat(MapCodecs.STATES.decode(stored)).isEqualTo(state);
        assertThat(MapCodecs.STATES.encode(
                        new MapMachine(MapState.EMPTY, null, null, null, null).beforeThirdEdition(state)))
                .startsWith(2);
    }

    @Test
    void shouldWriteFormatTwoOnlyForAMapThatHasFences() {
        final MapState fenced = MapState.EMPTY.with(Fences.NONE.with(FENCE));
        final String token = "0000000000000007" + "0000010000000000";

        assertThat(HexFormat.of().formatHex(MapCodecs.STATES.encode(fenced)))
                .isEqualTo("02" + "0000000000000000" + "00000001" + "00000001" + "61" + token);
        assertRead(MapCodecs.STATES, fenced);
        assertRead(MapCodecs.COMMANDS, new MapCommand.Write(List.of(), 9, Hints.NONE, FENCE, Testimony.NONE));
        assertThat(MapCodecs.STATES.encode(fenced.with(Fences.NONE))).startsWith(1);
    }

    @Test
    void shouldGiveRememberedResultsTheRevisionsOfANewLife() {
        final Place moved = new Place(8, 1);
        final MapMachine machine =
                new MapMachine(MapState.EMPTY, state -> Footprint.NONE, key -> key, stored -> stored, () -> 0);
        final Stored entry = new Stored(VALUE, moved, Stored.NEVER, OWNER);

        assertThat(machine.renumberedResult(new MapResult.Written(VERSION, true, STORED), old -> moved))
                .isEqualTo(new MapResult.Written(moved, true, entry));
        assertThat(machine.renumberedResult(new MapResult.Unmet(2, STORED), old -> moved))
                .isEqualTo(new MapResult.Unmet(2, entry));
    }

    /** Stored logs have writes that end with their changes, and snapshots have results that end with the version. */
    @Test
    void shouldAppendHintsAndTheFormerEntry() {
        final MapCommand.Write plain = (MapCommand.Write) COMMANDS.get(2);
        for (final Hints hints : List.of(
                new Hints(true, false, 0, null),
                new Hints(false, true, 255, null),
                new Hints(false, false, 0, new Hints.Turn(1L << 40, 1_000, List.of())))) {
            final MapCommand hinted =
                    new MapCommand.Write(plain.changes(), plain.limitBytes(), hints, null, Testimony.NONE);
            assertRead(MapCodecs.COMMANDS, hinted);
            assertThat(MapCodecs.COMMANDS.encode(hinted)).startsWith(MapCodecs.COMMANDS.encode(plain));
        }
        assertThat(MapCodecs.RESULTS.encode(new MapResult.Written(VERSION, true, STORED)))
                .startsWith(MapCodecs.RESULTS.encode(new MapResult.Written(VERSION)));
    }

    private static <T> void assertRead(final PayloadCodec<T> codec, final T message) {
        assertThat(codec.decode(codec.encode(message))).isEqualTo(message);
    }

    @Test
    void shouldRestoreWhatFollowsFromTheEntries() {
        final MapState state = MapCodecs.STATES.decode(MapCodecs.STATES.encode(STATES.get(1)));

        assertThat(state.bytes()).isEqualTo(STATES.get(1).bytes());
        assertThat(state.isTimed()).isTrue();
        assertThat(state.retain(new TreeSet<>(), Place.NONE).entries()).hasSize(1);
        assertThat(state.tick(new MapCommand.Tick(6), Place.NONE).state().entries())
                .hasSize(2);
    }

    @Test
    void shouldNotReadATruncatedOrForeignMessage() {
        final byte[] command = MapCodecs.COMMANDS.encode(COMMANDS.get(2));
        for (int length = 0; length < command.length; length++) {
            final byte[] truncated = Arrays.copyOf(command, length);
            assertThatThrownBy(() -> MapCodecs.COMMANDS.decode(truncated))
                    .isInstanceOf(UnreadableMessageException.class);
        }
        command[0] = 2;
        assertThatThrownBy(() -> MapCodecs.COMMANDS.decode(command))
                .isInstanceOf(UnreadableMessageException.class)
                .hasMessageContaining("format is 2");
    }

    @Test
    void shouldRefuseAnOwnerOnNodeZero() {
        final Stored owned =
                new Stored(Bytes.of(new byte[0]), new Place(1, 1), Stored.NEVER, new GroupMember(NodeId.of(1), 0));
        final byte[] result = MapCodecs.RESULTS.encode(new MapResult.Unmet(0, owned));
        result[result.length - 1 - Integer.BYTES] = 0;

        assertThatThrownBy(() -> MapCodecs.RESULTS.decode(result)).isInstanceOf(UnreadableMessageException.class);
    }

    @Test
    void shouldNotTakeAnUnknownTypeForAKnownOne() {
        final byte[] unknown = Arrays.copyOf(new byte[] {1, 9}, 20);

        assertThatThrownBy(() -> MapCodecs.COMMANDS.decode(unknown)).isInstanceOf(UnreadableMessageException.class);
        assertThatThrownBy(() -> MapCodecs.RESULTS.decode(unknown)).isInstanceOf(UnreadableMessageException.class);
    }
}
