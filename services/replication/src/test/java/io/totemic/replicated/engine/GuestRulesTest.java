/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine.Applied;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.spi.Content;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The table of {@link Guests}, and the writes of a guest, on a sum whose guests each add what they send. */
final class GuestRulesTest {

    private static final long KEY = 7;
    private static final long RELEASED = -1;
    private static final GroupMember FIRST = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember SECOND = new GroupMember(NodeId.of(2), 1);

    private static final class Sum implements HostingMachine<Long, Long, Long> {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Long> apply(
                final Long state, final Long amount, final GroupMember sender, final Place place) {
            return new Applied<>(state + amount, state + amount);
        }

        @Override
        public Long release(final Long state, final GroupMember guest, final boolean isPlanned, final Place place) {
            return RELEASED;
        }

        @Override
        public Content contentOf(final Long state) {
            return Content.Lists.NONE;
        }
    }

    private final RepeatableMachine<Long, Long, Long> machine = new RepeatableMachine<>(new Sum(), true);

    private Remembered<Long, Long> state = machine.initialState();
    private long index;

    private Place apply(final GroupMember sender, final GuestCommand command, final Long amount) {
        final Place place = new Place(1, ++index);
        state = machine.apply(
                        state,
                        new Numbered<>(new Place(1, sender.node().value()), index, index, false, command, null, amount),
                        sender,
                        place)
                .state();
        return place;
    }

    private Place attach(final GroupMember host, final long epoch) {
        return apply(
                host,
                new GuestCommand.Attach(new Visit.Identity(KEY, epoch, "name", Duration.ofSeconds(10)), epoch == 1, 0),
                null);
    }

    private void write(final GroupMember host, final long epoch, final long number, final long after) {
        apply(host, new GuestCommand.Send(KEY, epoch, number, after, 1), number);
    }

    private Place round(final GroupMember... stayed) {
        final Place place = new Place(1, ++index);
        state = machine.retain(state, new TreeSet<>(List.of(stayed)), place);
        return place;
    }

    @Test
    void shouldMakeARepeatedWriteOnceAndRefuseOneOfAnEarlierEpoch() {
        attach(FIRST, 1);
        write(FIRST, 1, 1, 0);
        attach(SECOND, 2);

        write(SECOND, 2, 1, 0);
        write(FIRST, 1, 10, 0);

        assertThat(state.state()).isEqualTo(1);
    }

    @Test
    void shouldLetNoSecondNodeAttachInTheSameEpoch() {
        attach(FIRST, 1);

        attach(SECOND, 1);

        assertThat(state.guests().byKey().get(KEY).host()).isEqualTo(FIRST);
    }

    @Test
    void shouldKeepTheOrderOfABatch() {
        attach(FIRST, 1);

        write(FIRST, 1, 10, 1);
        assertThat(state.state()).isZero();
        write(FIRST, 1, 100, 0);
        write(FIRST, 1, 1, 0);
        assertThat(state.state()).isEqualTo(100);
    }

    @Test
    void shouldEndAGuestOnlyAtThePlaceOfItsLastChange() {
        final Place first = attach(FIRST, 1);
        final Place orphaned = round(SECOND, LogEntry.Agreed.GUESTS);
        final Place second = attach(SECOND, 2);

        apply(FIRST, new GuestCommand.End(KEY, first), null);
        apply(FIRST, new GuestCommand.End(KEY, orphaned), null);
        assertThat(state.state()).isZero();
        apply(FIRST, new GuestCommand.End(KEY, second), null);
        assertThat(state.state()).isEqualTo(RELEASED);
        attach(SECOND, 3);
        assertThat(state.guests().isEmpty()).isTrue();
    }

    @Test
    void shouldTakeNothingFromARevokedGuest() {
        attach(FIRST, 1);
        apply(SECOND, new GuestCommand.Revoke(KEY), null);

        attach(SECOND, 2);
        write(FIRST, 1, 1, 0);

        assertThat(state.state()).isZero();
        assertThat(state.guests().byKey().get(KEY).host()).isEqualTo(FIRST);
    }

    @Test
    void shouldDropAllGuestsInARoundWithoutTheirMark() {
        attach(FIRST, 1);

        round(FIRST, SECOND);

        assertThat(state.guests().isEmpty()).isTrue();
    }
}
