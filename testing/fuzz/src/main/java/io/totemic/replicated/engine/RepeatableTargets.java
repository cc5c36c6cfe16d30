/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.fuzz.CodecTarget;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.map.data.Serial;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.core.Upkeep;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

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
        final Remembered<S, R> state = withGuest(repeatable, example);
        return new CodecTarget<>(
                RepeatableMachine.commands(commands, true),
                Stream.concat(
                                Stream.of(
                                        numbered(1, example),
                                        numbered(2, example),
                                        new Numbered<>(CLIENT, 7, 7, false, null, new Upkeep.Leap(CLIENT, 60), example),
                                        new Numbered<C>(CLIENT, 8, 8, false, null, new Upkeep.Limit(4_096), null),
                                        new Numbered<>(
                                                CLIENT,
                                                9,
                                                9,
                                                false,
                                                null,
                                                new Upkeep.Relayed("m", Serial.NONE, new Serial(PLACE, 1)),
                                                example)),
                                ofGuest(example))
                        .toList(),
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
                UpkeepCodecs.states(RepeatableMachine.states(states, results)),
                List.of(
                        after(repeatable, example),
                        after(repeatable, example).withLimit(4_096),
                        after(repeatable, example).withMarks(TreePMap.singleton("m", new Serial(PLACE, 1))),
                        withGuest(repeatable, example)),
                state -> repeatable.apply(state, numbered(2, example), SENDER, PLACE));
    }

    private static <S, C, R> Remembered<S, R> after(final RepeatableMachine<S, C, R> machine, final C command) {
        return machine.apply(machine.initialState(), numbered(1, command), SENDER, PLACE)
                .state();
    }

    private static <S, C, R> Remembered<S, R> withGuest(final RepeatableMachine<S, C, R> machine, final C command) {
        Remembered<S, R> state = after(machine, command);
        for (final Numbered<C> next : ofGuest(command).limit(2).toList()) {
            state = machine.apply(state, next, SENDER, PLACE).state();
        }
        return state;
    }

    /** The life of a session. */
    private static <C> Stream<Numbered<C>> ofGuest(final C command) {
        final Visit.Identity identity = new Visit.Identity(7, 1, "web-3/4711", Duration.ofSeconds(10));
        return Stream.of(
                new Numbered<C>(CLIENT, 3, 3, false, new GuestCommand.Attach(identity, true, 0), null, null),
                new Numbered<C>(CLIENT, 4, 4, false, new GuestCommand.Send(7, 1, 1, 0, 1), null, command),
                new Numbered<C>(CLIENT, 5, 5, false, new GuestCommand.Revoke(7), null, null),
                new Numbered<C>(CLIENT, 6, 6, false, new GuestCommand.End(7, PLACE), null, null));
    }

    private static <C> Numbered<C> numbered(final long number, final C command) {
        return Numbered.ofNode(CLIENT, number, number, false, command);
    }
}
