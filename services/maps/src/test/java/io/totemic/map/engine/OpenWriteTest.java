/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapResult;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.Observation;
import io.totemic.spi.FencingTokens;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A put on a key with two entries, which another node writes while the put is on its way. */
final class OpenWriteTest {
    private static final GroupMember SELF = new GroupMember(NodeId.of(1), 1);
    private static final Bytes EARLIER = Bytes.of(new byte[] {1});
    private static final Bytes LATER = Bytes.of(new byte[] {2});
    private static final Bytes VALUE = Bytes.of(new byte[] {3});
    private static final MapState TWINS =
            after(after(MapState.EMPTY.indexedBy(stored -> EARLIER), put(EARLIER), 1), put(LATER), 2);

    private final OpenWrite write = openWrite(new EncodedKey(EARLIER, null, null, false), put(EARLIER));

    @Test
    void shouldNotLoseToAWriterOfTheSameEntry() {
        assertThat(resultAfter(put(LATER))).isInstanceOf(MapResult.Written.class);
    }

    @Test
    void shouldBeRevisedIfTheOtherEntryIsWritten() {
        assertThat(write.needsRevision(resultAfter(put(EARLIER)))).isTrue();
    }

    @Test
    void shouldBeRevisedIfItsEntryIsRemoved() {
        assertThat(write.needsRevision(resultAfter(Change.of(LATER, Condition.ANY, Change.Action.REMOVE, null))))
                .isTrue();
    }

    @Test
    void shouldTakeCreditForTheWholeRegionOfALongValue() {
        final Change change = Change.of(LATER, Condition.ANY, Change.Action.PUT, Bytes.of(new byte[520 * 1024]));
        final OpenWrite large = openWrite(new EncodedKey(LATER, null, null, false), change);

        assertThat(large.bytes() + large.addedBytes(MapState.EMPTY)).isGreaterThanOrEqualTo(1024 * 1024);
    }

    private MapResult resultAfter(final Change ofOtherNode) {
        return after(TWINS, ofOtherNode, 3)
                .write(commandOf(write, TWINS), SELF, new Place(1, 4))
                .result();
    }

    private static Change put(final Bytes key) {
        return Change.of(key, Condition.ANY, Change.Action.PUT, VALUE);
    }

    private static MapState after(final MapState state, final Change change, final long index) {
        return state.write(
                        new MapCommand.Write(List.of(change), Long.MAX_VALUE, Hints.NONE, null, Testimony.NONE),
                        SELF,
                        new Place(1, index))
                .state();
    }

    private static OpenWrite openWrite(final EncodedKey key, final Change change) {
        return new OpenWrite(
                EncodedWrites.of(key, change),
                Hints.NONE,
                state -> Long.MAX_VALUE,
                new FencingTokens(),
                false,
                Optional.empty(),
                new KeyTypeGuard(EncodedWrites.of(key, change)),
                answer -> {});
    }

    private static MapCommand.Write commandOf(final OpenWrite write, final MapState state) {
        final View<MapState> view = new View<>(state, Place.NONE, Role.SERVING, null, SELF);
        return (MapCommand.Write) write.command(
                new Observation<>(view, false, false, Optional.empty(), Level.CURRENT, 0, 0, 0, 0, Place.NONE));
    }
}
