/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.memory.core.Padding;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class MapStateTest {

    private static final GroupMember ONE = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember TWO = new GroupMember(NodeId.of(2), 1);
    private static final long LIMIT = 100_000;

    private MapState map = MapState.EMPTY;
    private long place;

    private MapResult write(final GroupMember writer, final Change... changes) {
        final MapState.Outcome outcome = map.write(
                new MapCommand.Write(List.of(changes), LIMIT, Hints.NONE, null, Testimony.NONE),
                writer,
                new Place(1, ++place));
        map = outcome.state();
        return outcome.result();
    }

    private MapResult tick(final long number) {
        final MapState.Outcome outcome = map.tick(new MapCommand.Tick(number), new Place(1, ++place));
        map = outcome.state();
        return outcome.result();
    }

    private static Bytes bytes(final String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Change put(final String key, final String value, final Condition condition) {
        return new Change(bytes(key), condition, Change.Action.PUT, bytes(value), Change.FOR_EVER, false);
    }

    private static Change putFor(final long ticks, final String key) {
        return new Change(bytes(key), Condition.ANY, Change.Action.PUT, bytes("x"), ticks, false);
    }

    private static Change change(final Change.Action action, final String key, final Condition condition) {
        return new Change(bytes(key), condition, action, null, Change.FOR_EVER, false);
    }

    private List<String> keys() {
        return map.entries().keySet().stream()
                .map(key -> new String(key.content(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void shouldCompareAllConditionsWithTheEntriesBefore() {
        write(ONE, put("a", "1", Condition.ABSENT));
        final Stored a = map.entries().get(bytes("a"));

        assertThat(write(ONE, put("b", "1", Condition.ABSENT), put("a", "2", Condition.ABSENT)))
                .isEqualTo(new MapResult.Unmet(1, a));
        assertThat(write(ONE, put("a", "2", Condition.version(new Place(1, 7)))))
                .isEqualTo(new MapResult.Unmet(0, a));
        assertThat(write(ONE, change(Change.Action.REMOVE, "b", Condition.PRESENT)))
                .isEqualTo(new MapResult.Unmet(0, null));
        assertThat(keys()).containsExactly("a");

        assertThat(write(
                        ONE,
                        change(Change.Action.REMOVE, "a", Condition.version(a.version())),
                        put("b", "2", Condition.ABSENT)))
                .isEqualTo(new MapResult.Written(new Place(1, place)));
        assertThat(keys()).containsExactly("b");
    }

    @Test
    void shouldRemoveAnEntryOneTickAfterItsLifetime() {
        tick(1);
        write(ONE, putFor(2, "a"), putFor(3, "b"));

        tick(2);
        tick(3);
        assertThat(keys()).containsExactly("a", "b");
        tick(4);
        assertThat(keys()).containsExactly("b");
        tick(5);
        assertThat(keys()).isEmpty();
        assertThat(map.isTimed()).isFalse();
    }

    @Test
    void shouldCountEachTickOnce() {
        write(ONE, putFor(1, "a"));

        assertThat(tick(1)).isEqualTo(new MapResult.Ticked(true));
        assertThat(tick(1)).isEqualTo(new MapResult.Ticked(false));
        assertThat(tick(3)).isEqualTo(new MapResult.Ticked(false));
        assertThat(map.tick()).isEqualTo(1);
        assertThat(keys()).containsExactly("a");
    }

    @Test
    void shouldForgetTheOldLifetimeWithEachWrite() {
        write(ONE, putFor(1, "a"), putFor(1, "b"), putFor(1, "c"));
        write(ONE, putFor(4, "a"), put("b", "2", Condition.ANY));
        write(ONE, new Change(bytes("c"), Condition.ANY, Change.Action.TOUCH, null, 4, false));

        for (int number = 1; number <= 4; number++) {
            tick(number);
            assertThat(keys()).containsExactly("a", "b", "c");
        }
        tick(5);
        assertThat(keys()).containsExactly("b");
    }

    @Test
    void shouldRemoveTheEntriesOfAReplicaThatHasGone() {
        write(ONE, new Change(bytes("a"), Condition.ANY, Change.Action.PUT, bytes("1"), Change.FOR_EVER, true));
        write(TWO, new Change(bytes("b"), Condition.ANY, Change.Action.PUT, bytes("1"), Change.FOR_EVER, true));
        write(ONE, put("c", "1", Condition.ANY));

        map = map.retain(new TreeSet<>(List.of(TWO)), new Place(1, ++place));

        assertThat(keys()).containsExactly("b", "c");
    }

    @Test
    void shouldCountItsBytes() {
        write(ONE, put("a", "12345", Condition.ANY), put("bc", "1", Condition.ANY));
        write(ONE, put("a", "1", Condition.ANY));
        assertThat(map.bytes()).isEqualTo(1 + 1 + 2 + 1 + 2 * MapState.ENTRY_BYTES);

        write(ONE, change(Change.Action.REMOVE, "a", Condition.ANY), change(Change.Action.REMOVE, "bc", Condition.ANY));
        assertThat(map.bytes()).isZero();
    }

    @Test
    void shouldLetAMapShrinkThatIsTooLarge() {
        write(ONE, put("a", "12345", Condition.ANY), put("b", "12345", Condition.ANY));

        final MapState.Outcome grown = map.write(
                new MapCommand.Write(List.of(put("a", "123456", Condition.ANY)), 100, Hints.NONE, null, Testimony.NONE),
                ONE,
                new Place(1, 9));
        assertThat(grown.result()).isEqualTo(new MapResult.Full(map.bytes() + 1));
        assertThat(grown.state()).isSameAs(map);

        final MapState.Outcome shrunk = map.write(
                new MapCommand.Write(List.of(put("a", "1234", Condition.ANY)), 100, Hints.NONE, null, Testimony.NONE),
                ONE,
                new Place(1, 9));
        assertThat(shrunk.result()).isEqualTo(new MapResult.Written(new Place(1, 9)));
    }

    @Test
    void shouldTellWhatHasChangedBetweenTwoStates() {
        write(ONE, put("a", "1", Condition.ANY), putFor(1, "t"));
        final MapState before = map;
        write(ONE, put("b", "1", Condition.ANY));
        write(ONE, change(Change.Action.REMOVE, "a", Condition.ANY), change(Change.Action.REMOVE, "z", Condition.ANY));
        write(ONE, new Change(bytes("b"), Condition.ANY, Change.Action.TOUCH, null, 4, false));
        tick(1);
        assertThat(map.changedSince(before)).contains(new TreeSet<>(List.of(bytes("a"), bytes("b"))));

        tick(2);
        assertThat(map.changedSince(before)).contains(new TreeSet<>(List.of(bytes("a"), bytes("b"), bytes("t"))));
        assertThat(map.changedSince(map)).contains(new TreeSet<>());
    }

    @Test
    void shouldSayWhenItDoesNotKnowAllChanges() {
        write(ONE, put("first", "1", Condition.ANY));
        final MapState before = map;
        for (int i = 0; i < RecentKeys.KEPT; i++) {
            write(ONE, put("b", "1", Condition.ANY));
        }
        assertThat(map.changedSince(before)).contains(new TreeSet<>(List.of(bytes("b"))));
        for (int i = 0; i < RecentKeys.KEPT; i++) {
            write(ONE, put("b", "1", Condition.ANY));
        }
        assertThat(map.changedSince(before)).isEqualTo(Optional.empty());
    }

    @Test
    void shouldCountWhatALongValueWastesInRegions() {
        final Change large = put("a", "1".repeat(600 * 1024 - 16), Condition.ANY);
        map = map.write(
                        new MapCommand.Write(List.of(large), Long.MAX_VALUE, Hints.NONE, null, Testimony.NONE),
                        ONE,
                        new Place(1, ++place))
                .state();

        assertThat(map.padding())
                .isEqualTo(new Padding(424 * 1024, 0))
                .isEqualTo(MapState.of(map.entries(), 0).padding());

        write(ONE, put("a", "short", Condition.ANY));
        assertThat(map.padding()).isEqualTo(Padding.NONE);
    }

    @Test
    void shouldTellOfLongKeysWithoutHoldingOnToThem() {
        final String key = "k".repeat(10_000);
        write(ONE, put(key, "1", Condition.ANY));
        final MapState before = map;

        write(ONE, change(Change.Action.REMOVE, key, Condition.ANY));

        assertThat(map.changedSince(before)).contains(new TreeSet<>(List.of(bytes(key))));
        assertThat(RecentKeys.NONE.plus(bytes(key), map.bytes()).latest()).isEmpty();
    }

    @Test
    void shouldKeepALifetime() {
        final Place version = new Place(1, 1);
        final MapState before =
                MapState.of(new TreeMap<>(Map.of(bytes("a"), new Stored(bytes("1"), version, 9, ONE))), 4);
        final Change keeping =
                new Change(bytes("a"), Condition.ANY, Change.Action.PUT_KEEPING_LIFETIME, bytes("2"), 100, false);

        assertThat(before.write(
                                new MapCommand.Write(List.of(keeping), 1_000, Hints.NONE, null, Testimony.NONE),
                                TWO,
                                version)
                        .state()
                        .entries())
                .containsValue(new Stored(bytes("2"), version, 9, ONE));
    }
}
