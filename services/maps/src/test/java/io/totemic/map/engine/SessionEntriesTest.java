/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapResult;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.Role;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Session 1 has written an ephemeral entry. */
final class SessionEntriesTest {
    private static final GroupMember SELF = new GroupMember(NodeId.of(1), 1);
    private static final Bytes KEY = Bytes.of(new byte[] {1});
    private static final Change PUT = new Change(KEY, Condition.ANY, Change.Action.PUT, KEY, Change.FOR_EVER, true);
    private static final WriteOutcome UNKNOWN = WriteOutcome.of(new ReplicatedMap.NotDone<>(Reason.UNKNOWN, ""));

    private final SessionEntries entries = new SessionEntries();
    private MapState state = MapState.EMPTY;
    private long index;

    @BeforeEach
    void write() {
        entries.onSent(writesOf(1, PUT)).accept(new WriteOutcome(apply(PUT, SELF), null));
    }

    private static EncodedWrites writesOf(final long session, final Change change) {
        return new EncodedWrites(List.of(change), List.of(EncodedKey.exactly(KEY)), false, false, session);
    }

    private MapResult apply(final Change change, final GroupMember writer) {
        final Place place = new Place(1, ++index);
        final MapCommand sent = MapCodecs.COMMANDS.decode(MapCodecs.COMMANDS.encode(
                new MapCommand.Write(List.of(change), Long.MAX_VALUE, Hints.NONE, null, Testimony.NONE)));
        final MapState.Outcome outcome = state.write((MapCommand.Write) sent, writer, place);
        state = outcome.state();
        entries.onView(new ReplicatedStateMachine.View<>(state, place, Role.SERVING, null, SELF));
        return outcome.result();
    }

    @Test
    void shouldGiveTheEntryToAnUnknownWriteThatWasMade() {
        entries.onSent(writesOf(2, PUT)).accept(UNKNOWN);
        apply(PUT, SELF);

        assertThat(entries.evict(1, state)).isEmpty();
        assertThat(entries.evict(2, state)).isPresent();
    }

    @Test
    void shouldIgnoreUnknownWritesThatWereNotMade() {
        entries.onSent(writesOf(2, PUT)).accept(UNKNOWN);
        entries.onSent(writesOf(0, PUT)).accept(UNKNOWN);

        assertThat(entries.evict(2, state)).isEmpty();
        assertThat(apply(removal(), SELF)).isInstanceOf(MapResult.Written.class);
    }

    @Test
    void shouldNotRemoveAnEntryThatAnotherNodeHasJustTouched() {
        final Change removal = removal();
        apply(Change.of(KEY, Condition.ANY, Change.Action.TOUCH, null), new GroupMember(NodeId.of(2), 1));

        assertThat(apply(removal, SELF)).isInstanceOf(MapResult.Unmet.class);
    }

    @Test
    void shouldRefuseEntriesThatItCouldNotEnd() {
        final Change keeping = new Change(KEY, Condition.ANY, Change.Action.PUT_KEEPING_LIFETIME, KEY, 0, true);

        assertThat(SessionEntries.refusalOf(writesOf(1, PUT))).isEmpty();
        assertThat(SessionEntries.refusalOf(writesOf(1, keeping))).isPresent();
        assertThat(SessionEntries.refusalOf(writesOf(0, keeping))).isEmpty();
    }

    private Change removal() {
        return entries.evict(1, state).orElseThrow().get(0).changes().get(0);
    }
}
