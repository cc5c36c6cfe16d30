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
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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

        assertThat(apply(new Numbered<>(client, 1, 1, false, "a")).answer()).isEmpty();
        assertThat(apply(new Numbered<>(client, 2, 1, false, "b")).answer()).isEqualTo("a");
        assertThat(apply(new Numbered<>(client, 1, 1, true, "a")).answer()).isEmpty();
        assertThat(apply(new Numbered<>(client, 3, 1, true, "c")).answer()).isEqualTo("ab");

        assertThat(state.state()).isEqualTo("abc");
    }

    @Test
    void shouldForgetWhatItsClientHasHeard() {
        final Place client = begin();
        for (long number = 1; number <= 10; number++) {
            apply(new Numbered<>(client, number, number, false, "a"));
        }

        assertThat(state.answered().sessions().get(client).answers().toMap()).containsOnlyKeys(10L);
    }

    @Test
    void shouldNotExecuteAgainForAClientThatIsForgotten() {
        final Place client = begin();
        apply(new Numbered<>(client, 1, 1, false, "a"));
        for (int i = 0; i < Sessions.CLIENTS_MAX; i++) {
            begin();
        }

        assertThat(state.answered().sessions()).hasSize(Sessions.CLIENTS_MAX);
        assertThat(apply(new Numbered<>(client, 1, 1, true, "a")).isKnown()).isFalse();
        assertThat(apply(new Numbered<>(client, 2, 2, false, "b")).isKnown()).isTrue();
        assertThat(state.state()).isEqualTo("ab");
    }

    @Test
    void shouldReadWhatItHasWritten() {
        final Place client = begin();
        apply(new Numbered<>(client, 1, 1, false, "a"));
        apply(new Numbered<>(begin(), 1, 1, false, "b"));

        final PayloadCodec<Remembered<String, String>> states = RepeatableMachine.states(TEXTS, TEXTS);
        assertThat(states.decode(states.encode(state))).isEqualTo(state);
        final PayloadCodec<Numbered<String>> commands = RepeatableMachine.commands(TEXTS, false);
        for (final Numbered<String> command : Arrays.asList(
                new Numbered<>(client, 7, 5, true, "c"), new Numbered<String>(Place.NONE, 0, 0, false, null))) {
            assertThat(commands.decode(commands.encode(command))).isEqualTo(command);
        }
    }

    @Test
    void shouldNotReadWhatIsCutShort() {
        apply(new Numbered<>(begin(), 1, 1, false, "a"));
        final PayloadCodec<Remembered<String, String>> states = RepeatableMachine.states(TEXTS, TEXTS);
        final byte[] bytes = states.encode(state);

        assertThatThrownBy(() -> states.decode(Arrays.copyOf(bytes, bytes.length - 1)))
                .isInstanceOf(UnreadableMessageException.class);
        assertThatThrownBy(() -> RepeatableMachine.commands(TEXTS, false).decode(new byte[8]))
                .isInstanceOf(UnreadableMessageException.class);
    }

    private Place begin() {
        return apply(new Numbered<>(Place.NONE, 0, 0, false, null)).client();
    }

    private Result<String> apply(final Numbered<String> command) {
        final StateMachine.Applied<Remembered<String, String>, Result<String>> applied =
                machine.apply(state, command, SENDER, new Place(8, ++index));
        state = applied.state();
        return applied.result();
    }
}
