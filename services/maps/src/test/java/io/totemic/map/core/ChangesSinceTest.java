/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Difference;
import io.totemic.map.data.Stored;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ChangesSinceTest {
    private static final GroupMember WRITER = new GroupMember(NodeId.of(1), 1);
    private static final Bytes ALL = bytes("");

    private MapState map = MapState.EMPTY.beginningAt(place(1));
    private long index = 1;

    private static Place place(final long index) {
        return new Place(1, index);
    }

    private static Bytes bytes(final String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Change put(final String key, final long ticks, final boolean isOwned) {
        return new Change(bytes(key), Condition.ANY, Change.Action.PUT, bytes("x"), ticks, isOwned);
    }

    private static Change put(final String key) {
        return put(key, Change.FOR_EVER, false);
    }

    private static Change remove(final String key) {
        return Change.of(bytes(key), Condition.ANY, Change.Action.REMOVE, null);
    }

    private void write(final Change... changes) {
        map = map.write(
                        new MapCommand.Write(List.of(changes), Long.MAX_VALUE, Hints.NONE, null, Testimony.NONE),
                        WRITER,
                        place(++index))
                .state();
    }

    private Difference since(final Place place, final Bytes prefix) {
        return Difference.of(map, place(index), place, prefix, prefix);
    }

    @Test
    void shouldBringEveryEarlierCopyUpToDate() {
        final SplittableRandom random = new SplittableRandom(1);
        final List<MapState> earlier = new ArrayList<>(List.of(MapState.EMPTY, map));
        int wholes = 0;
        for (int step = 0; step < 6_000; step++) {
            final String key = random.nextInt(3) + "/" + random.nextInt(700);
            switch (random.nextInt(40)) {
                case 0 ->
                    map = map.tick(new MapCommand.Tick(map.tick() + 1), place(++index))
                            .state();
                case 1 -> map = map.retain(new TreeSet<>(), place(++index));
                case 2, 3, 4 -> write(put(key, 1, false));
                case 5, 6, 7 -> write(put(key, Change.FOR_EVER, true));
                default -> write(random.nextInt(4) == 0 ? remove(key) : put(key));
            }
            earlier.add(map);
            if (step % 10 == 0) {
                final int from = (int) Math.max(1, index - random.nextInt(random.nextBoolean() ? 30 : 3_000));
                wholes += checkCopy(earlier.get(from), place(from), bytes(random.nextInt(3) + "/")) ? 1 : 0;
            }
        }
        assertThat(wholes).as("of 600 copies, those beyond the horizon").isBetween(50, 300);
    }

    /** Returns whether the copy was replaced as a whole. */
    private boolean checkCopy(final MapState before, final Place place, final Bytes prefix) {
        final Difference difference = since(place, prefix);
        final Map<Bytes, Stored> copy = difference.isWhole() ? new TreeMap<>() : entriesOf(before, prefix);
        final List<Bytes> keys = difference.keys().toList();
        keys.forEach(key -> copy.compute(key, (same, old) -> map.entries().get(key)));

        assertThat(copy).isEqualTo(entriesOf(map, prefix));
        assertThat(keys).isSorted().doesNotHaveDuplicates();
        if (!difference.isWhole()) {
            assertThat(keys)
                    .noneMatch(key -> map.entries().containsKey(key)
                            && map.entries().get(key).equals(before.entries().get(key)));
        }
        return difference.isWhole();
    }

    private static Map<Bytes, Stored> entriesOf(final MapState state, final Bytes prefix) {
        final Map<Bytes, Stored> entries = new TreeMap<>(state.entries());
        entries.keySet().removeIf(key -> !key.startsWith(prefix));
        return entries;
    }

    @Test
    void shouldGiveAllEntriesForAPlaceThatItCannotContinue() {
        write(put("a"));
        write(put("b"));
        assertThat(since(place(2), ALL).keys()).containsExactly(bytes("b"));

        assertThat(since(Place.NONE, ALL).isWhole()).isTrue();
        assertThat(since(place(index + 1), ALL).isWhole()).isTrue();
        assertThat(since(new Place(2, 2), ALL).isWhole()).isTrue();
        map = map.beginningAt(place(index));
        assertThat(since(place(2), ALL).keys()).containsExactly(bytes("a"), bytes("b"));
        assertThat(since(place(index), ALL).keys()).isEmpty();
        map = MapState.of(map.entries(), 0);
        assertThat(since(place(index), ALL).isWhole()).isTrue();
    }

    @Test
    void shouldCountItsRemovalsAndKeepThemWithinASixteenthOfTheMap() {
        IntStream.range(0, 10_000).forEach(number -> write(put("kept " + number)));
        for (int number = 0; number < 5_000; number++) {
            write(put("gone " + number));
            write(remove("gone " + number));
            assertThat(map.heapBytes() - map.bytes()).isLessThan(map.bytes() / 16);
        }
        assertThat(map.heapBytes() - map.bytes()).isGreaterThan(map.bytes() / 64);

        IntStream.range(0, 10_000).forEach(number -> write(remove("kept " + number)));
        assertThat(map.heapBytes()).isZero();
    }

    @Test
    void shouldForgetAllThatCameBeforeAKeyThatIsTooLongToNote() {
        final String key = "k".repeat(5_000);
        write(put(key));
        write(remove(key));

        assertThat(since(place(index - 1), ALL).isWhole()).isTrue();
        assertThat(since(place(index), ALL).isWhole()).isFalse();
    }
}
