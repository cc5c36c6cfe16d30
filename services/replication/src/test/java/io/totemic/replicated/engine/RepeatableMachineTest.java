/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.RepeatableMachine.Result;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.replicated.engine.core.Upkeep;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

final class RepeatableMachineTest {

    private static final GroupMember SENDER = new GroupMember(NodeId.of(1), 1);

    /** Appends the command to the state, and answers with the previous state. */
    private static final StateMachine<String, String, String> TEXT = new StateMachine<>() {
        @Override
        public String initialState() {
            return "";
        }

        @Override
        public Applied<String, String> apply(
                final String state, final String command, final GroupMember sender, final Place place) {
            return new Applied<>(state + command, state);
        }
    };

    private static final PayloadCodec<String> TEXTS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(final byte[] payload) {
            return new String(payload, StandardCharsets.UTF_8);
        }
    };

    private final RepeatableMachine<String, String, String> machine = new RepeatableMachine<>(TEXT, true);
    private Remembered<String, String> state = machine.initialState();
    private long index;

    @Test
    void shouldExecuteARepeatedCommandOnce() {
        final Place client = begin();

        assertThat(apply(Numbered.ofNode(client, 1, 1, false, "a")).answer()).isEmpty();
        assertThat(apply(Numbered.ofNode(client, 2, 1, false, "b")).answer()).isEqualTo("a");
        assertThat(apply(Numbered.ofNode(client, 1, 1, true, "a")).answer()).isEmpty();
        assertThat(apply(Numbered.ofNode(client, 3, 1, true, "c")).answer()).isEqualTo("ab");

        assertThat(state.state()).isEqualTo("abc");
    }

    @Test
    void shouldForgetWhatItsClientHasHeard() {
        final Place client = begin();
        for (long number = 1; number <= 10; number++) {
            apply(Numbered.ofNode(client, number, number, false, "a"));
        }

        assertThat(state.answered().sessions().get(client).answers().toMap()).containsOnlyKeys(10L);
    }

    @Test
    void shouldNotExecuteAgainForAClientThatIsForgotten() {
        final Place client = begin();
        apply(Numbered.ofNode(client, 1, 1, false, "a"));
        for (int i = 0; i < Sessions.CLIENTS_MAX; i++) {
            begin();
        }

        assertThat(state.answered().sessions()).hasSize(Sessions.CLIENTS_MAX);
        assertThat(apply(Numbered.ofNode(client, 1, 1, true, "a")).isKnown()).isFalse();
        assertThat(apply(Numbered.ofNode(client, 2, 2, false, "b")).isKnown()).isTrue();
        assertThat(state.state()).isEqualTo("ab");
    }

    @Test
    void shouldReadWhatItHasWritten() {
        final Place client = begin();
        apply(Numbered.ofNode(client, 1, 1, false, "a"));
        apply(Numbered.ofNode(begin(), 1, 1, false, "b"));

        final PayloadCodec<Remembered<String, String>> states = RepeatableMachine.states(TEXTS, TEXTS);
        assertThat(states.decode(states.encode(state))).isEqualTo(state);
        final PayloadCodec<Numbered<String>> commands = RepeatableMachine.commands(TEXTS, false);
        for (final Numbered<String> command : Arrays.asList(
                Numbered.ofNode(client, 7, 5, true, "c"), Numbered.<String>ofNode(Place.NONE, 0, 0, false, null))) {
            assertThat(commands.decode(commands.encode(command))).isEqualTo(command);
        }
    }

    @Test
    void shouldNotReadWhatIsCutShort() {
        apply(Numbered.ofNode(begin(), 1, 1, false, "a"));
        final PayloadCodec<Remembered<String, String>> states = RepeatableMachine.states(TEXTS, TEXTS);
        final byte[] bytes = states.encode(state);

        assertThatThrownBy(() -> states.decode(Arrays.copyOf(bytes, bytes.length - 1)))
                .isInstanceOf(UnreadableMessageException.class);
        assertThatThrownBy(() -> RepeatableMachine.commands(TEXTS, false).decode(new byte[8]))
                .isInstanceOf(UnreadableMessageException.class);
    }

    private Place begin() {
        return apply(Numbered.ofNode(Place.NONE, 0, 0, false, null)).client();
    }

    private Result<String> apply(final Numbered<String> command) {
        final StateMachine.Applied<Remembered<String, String>, Result<String>> applied =
                machine.apply(state, command, SENDER, new Place(8, ++index));
        state = applied.state();
        return applied.result();
    }

    /** Its state is the number of ticks. */
    private static final class Clock implements TimedMachine<Long, Long, Boolean> {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Boolean> apply(
                final Long now, final Long tick, final GroupMember sender, final Place place) {
            return new Applied<>(tick == now + 1 ? tick : now, tick == now + 1);
        }

        @Override
        public Timed timeOf(final Long now) {
            return new Timed() {
                @Override
                public long tick() {
                    return now;
                }

                @Override
                public boolean isTimed() {
                    return true;
                }
            };
        }

        @Override
        public Long tick(final long number) {
            return number;
        }

        @Override
        public boolean hasCounted(final Boolean result) {
            return result;
        }
    }

    @Test
    void shouldCountALeapOnlyDirectlyAfterWhatItsSenderHasSeen() {
        final var clock = new RepeatableMachine<>(new Clock(), true);
        final Upkeep leap = new Upkeep.Leap(new Place(4, 7), 60);
        final BiFunction<Long, Place, Long> after = (tick, place) -> clock.apply(
                        clock.initialState(),
                        new Numbered<>(new Place(4, 1), 1, 1, false, null, leap, tick),
                        SENDER,
                        place)
                .state()
                .state();

        assertThat(after.apply(1L, new Place(4, 8))).isEqualTo(60);
        assertThat(after.apply(1L, new Place(4, 9)))
                .as("after an unseen command")
                .isEqualTo(1);
        assertThat(after.apply(1L, new Place(5, 8))).as("in another life").isEqualTo(1);
        assertThat(after.apply(2L, new Place(4, 8))).as("from another tick").isZero();
    }
}
