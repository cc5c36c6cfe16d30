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
import org.junit.jupiter.api.Test;

final class FencesTest {
    private static final Bytes KEY = Bytes.of(new byte[] {1});
    private static final Fence EARLIER = Fence.of("lock", new Place(8, 100));
    private static final Fence LATER = Fence.of("lock", new Place(12, 1));
    private static final long FENCE_BYTES = MapState.ENTRY_BYTES + 4L;

    private MapState map = MapState.EMPTY;

    private MapResult write(final Fence fence, final long limitBytes, final Change... changes) {
        final MapState.Outcome outcome = map.write(
                new MapCommand.Write(List.of(changes), limitBytes, Hints.NONE, fence),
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
        assertThatThrownBy(() -> Fences.NONE.after(LATER).after(EARLIER)).isInstanceOf(InvariantViolation.class);
    }
}
