/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class FencesTest {
    private static final Bytes KEY = Bytes.of(new byte[] {1});
    private static final Fence EARLIER = Fence.of("lock", new Place(8, 100));
    private static final Fence LATER = Fence.of("lock", new Place(12, 1));
    private static final long FENCE_BYTES = MapState.ENTRY_BYTES + 4L;

    private MapState map = MapState.EMPTY;

    private MapResult write(final Fence fence, final long limitBytes, final Change... changes) {
        final MapState.Outcome outcome = map.write(
                new MapCommand.Write(List.of(changes), limitBytes, Hints.NONE, fence, Testimony.NONE),
                new GroupMember(NodeId.of(1), 1),
                new Place(4, 1));
        map = outcome.state();
        return outcome.result();
    }

    @Test
    void shouldNoteTheTokenOfAWriteWhoseConditionDoesNotHold() {
        final Change removal = Change.of(KEY, Condition.PRESENT, Change.Action.REMOVE, null);

        assertThat(write(LATER, 1_000, removal)).isInstanceOf(MapResult.Unmet.class);

        assertThat(write(EARLIER, 1_000)).isEqualTo(new MapResult.Stale(LATER.token()));
    }

    @Test
    void shouldCountAFenceAsAnEntryUntilItIsRemoved() {
        assertThat(write(EARLIER, FENCE_BYTES - 1)).isEqualTo(new MapResult.Full(FENCE_BYTES));
        write(EARLIER, FENCE_BYTES);
        assertThat(write(LATER, 0)).isInstanceOf(MapResult.Written.class);
        assertThat(map.bytes()).isEqualTo(FENCE_BYTES);

        write(Fence.removalOf("lock"), 0);

        assertThat(map).isEqualTo(MapState.EMPTY);
        assertThat(map.bytes()).isZero();
    }

    @Test
    void shouldNoteTheTokenOfAWriteThatFindsTheMapFull() {
        write(EARLIER, FENCE_BYTES);

        assertThat(write(LATER, FENCE_BYTES, Change.of(KEY, Condition.ANY, Change.Action.PUT, KEY)))
                .isInstanceOf(MapResult.Full.class);

        assertThat(write(EARLIER, FENCE_BYTES)).isInstanceOf(MapResult.Stale.class);
    }

    @Test
    void shouldStopRatherThanLetAFenceGoBack() {
        assertThatThrownBy(() -> Fences.NONE.with(LATER).after(EARLIER, Testimony.NONE, 0))
                .isInstanceOf(InvariantViolation.class);
    }

    private static Fence ofOrder(final int order) {
        return Fence.of("order " + order, new Place(20, order));
    }

    private Testimony heldNow(final boolean isOfKey) {
        return new Testimony(map.fences().sweeps().count(), isOfKey);
    }

    private MapResult note(final Fence fence, final Testimony testimony) {
        final MapState.Outcome outcome = map.write(
                new MapCommand.Write(List.of(), 64L << 20, Hints.NONE, fence, testimony),
                new GroupMember(NodeId.of(1), 1),
                new Place(4, 1));
        map = outcome.state();
        return outcome.result();
    }

    private void takeOrders(final int first, final int last) {
        for (int order = first; order <= last; order++) {
            note(ofOrder(order), heldNow(true));
        }
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldStayBoundedThroughAMillionOrders() {
        long mostBytes = 0;
        for (int thousand = 0; thousand < 1_000; thousand++) {
            takeOrders(1_000 * thousand + 1, 1_000 * thousand + 1_000);
            mostBytes = Math.max(mostBytes, map.bytes());
        }

        assertThat(mostBytes).isLessThan(1 << 20);
        assertThat(map.fences().latest(ofOrder(1_000_000), Testimony.NONE))
                .isEqualTo(ofOrder(1_000_000).token());
    }

    @Test
    void shouldRefuseAFormerHolderWhoseSuccessorsFenceWasSwept() {
        final Testimony beforeItsPause = heldNow(true);
        note(LATER, heldNow(true));
        takeOrders(1, 4_100);

        assertThat(map.fences().tokens()).doesNotContainKey(LATER.name());
        assertThat(note(EARLIER, Testimony.NONE)).isInstanceOf(MapResult.Stale.class);
        assertThat(note(EARLIER, beforeItsPause)).isInstanceOf(MapResult.Stale.class);
    }

    @Test
    void shouldAdmitAnOldTokenThatIsStillCurrentEvenIfASweepOvertakesItsWrite() {
        takeOrders(1, 6_000);
        final Testimony ofLeader = heldNow(false);
        takeOrders(6_001, 7_000);

        assertThat(map.fences().sweeps().count()).isEqualTo(ofLeader.afterSweep() + 1);
        assertThat(note(LATER, ofLeader)).isInstanceOf(MapResult.Written.class);
        assertThat(note(EARLIER, ofLeader)).isInstanceOf(MapResult.Stale.class);
    }

    @Test
    void shouldKeepAFenceThatIsInUseOrIsNotNamedAfterItsLock() {
        final Fence busy = Fence.of("busy", new Place(1, 1));
        note(LATER, heldNow(false));
        note(busy, heldNow(true));
        for (int thousand = 0; thousand < 7; thousand++) {
            takeOrders(1_000 * thousand + 1, 1_000 * thousand + 1_000);
            assertThat(note(busy, Testimony.NONE)).isInstanceOf(MapResult.Written.class);
        }

        assertThat(map.fences().tokens()).containsKey(LATER.name());
    }
}
