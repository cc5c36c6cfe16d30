/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.fuzz.CodecTarget;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import java.util.List;

/** What {@link ExactlyOnce} adds to the commands and states of a state machine. */
public final class RepeatableTargets {

    private static final GroupMember SENDER = new GroupMember(NodeId.of(2), 1);
    private static final Place CLIENT = new Place(4, 2);
    private static final Place PLACE = new Place(4, 3);

    private RepeatableTargets() {}

    /** Numbered commands of this machine, which are also applied. */
    public static <S, C, R> FuzzTarget commands(
            final StateMachine<S, C, R> machine, final PayloadCodec<C> commands, final C example) {
        final RepeatableMachine<S, C, R> repeatable = new RepeatableMachine<>(machine, true);
        final Remembered<S, R> state = after(repeatable, example);
        return new CodecTarget<>(
                RepeatableMachine.commands(commands, true),
                List.of(numbered(1, example), numbered(2, example)),
                command -> repeatable.apply(state, command, SENDER, PLACE));
    }

    /** States of this machine with their sessions, to which the example is applied. */
    public static <S, C, R> FuzzTarget states(
            final StateMachine<S, C, R> machine,
            final PayloadCodec<S> states,
            final PayloadCodec<R> results,
            final C example) {
        final RepeatableMachine<S, C, R> repeatable = new RepeatableMachine<>(machine, true);
        return new CodecTarget<>(
                RepeatableMachine.states(states, results),
                List.of(after(repeatable, example)),
                state -> repeatable.apply(state, numbered(2, example), SENDER, PLACE));
    }

    private static <S, C, R> Remembered<S, R> after(final RepeatableMachine<S, C, R> machine, final C command) {
        return machine.apply(machine.initialState(), numbered(1, command), SENDER, PLACE)
                .state();
    }

    private static <C> Numbered<C> numbered(final long number, final C command) {
        return new Numbered<>(CLIENT, number, number, false, command);
    }
}
