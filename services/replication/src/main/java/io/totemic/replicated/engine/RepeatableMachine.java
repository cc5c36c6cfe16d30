/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Serial;
import io.totemic.memory.Footprint;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Upkeep;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/**
 * Wraps a state machine so that a command that is delivered more than once is executed once. Also contains the codecs
 * of the wrapped commands and states.
 */
final class RepeatableMachine<S, C, R>
        implements InspectableMachine<
                RepeatableMachine.Remembered<S, R>, RepeatableMachine.Numbered<C>, RepeatableMachine.Result<R>> {

    /**
     * A command with the number that its client has given to it.
     *
     * @param client the place at which the client registered; {@link Place#NONE} for the registration, which has no
     *     command
     * @param number counts the commands of the client, from 1
     * @param heardBelow the client no longer needs the answers to commands with smaller numbers
     * @param isRepeated whether the command may have been executed before
     * @param guest null unless the command concerns the session of a client
     * @param upkeep null in most commands. A {@link Upkeep.Limit} has no command of the state machine
     */
    record Numbered<C>(
            Place client,
            long number,
            long heardBelow,
            boolean isRepeated,
            GuestCommand guest,
            Upkeep upkeep,
            C command) {

        /** A command of the node itself, without upkeep. */
        static <C> Numbered<C> ofNode(
                final Place client,
                final long number,
                final long heardBelow,
                final boolean isRepeated,
                final C command) {
            return new Numbered<>(client, number, heardBelow, isRepeated, null, null, command);
        }
    }

    /**
     * The state of the wrapped machine, the answers that were given to nodes, and the sessions of clients.
     *
     * @param limitBytes the stored limit; 0 if there is none
     * @param marks the last message that the state has taken from each map
     */
    record Remembered<S, R>(
            S state, Sessions<R> answered, Guests<R> guests, long limitBytes, TreePMap<String, Serial> marks) {

        /** Without guests and limit. */
        static <S, R> Remembered<S, R> of(final S state, final Sessions<R> answered) {
            return new Remembered<>(state, answered, Guests.none(), 0, TreePMap.empty());
        }

        Remembered<S, R> with(final Guests<R> others) {
            return new Remembered<>(state, answered, others, limitBytes, marks);
        }

        Remembered<S, R> with(final Sessions<R> others) {
            return new Remembered<>(state, others, guests, limitBytes, marks);
        }

        Remembered<S, R> withState(final S other) {
            return new Remembered<>(other, answered, guests, limitBytes, marks);
        }

        Remembered<S, R> withLimit(final long bytes) {
            return new Remembered<>(state, answered, guests, bytes, marks);
        }

        Remembered<S, R> withMarks(final TreePMap<String, Serial> others) {
            return new Remembered<>(state, answered, guests, limitBytes, others);
        }
    }

    /**
     * The result of a command.
     *
     * @param client the place at which its client registered
     * @param isKnown false if the command was repeated and its client has been forgotten: it may have been executed
     * @param answer null if it is not known, and for a registration
     * @param refusal null unless the command of a guest was not executed
     */
    record Result<R>(Place client, boolean isKnown, R answer, GuestCommand.Refusal refusal) {

        Result(final Place client, final boolean isKnown, final R answer) {
            this(client, isKnown, answer, null);
        }

        static <R> Result<R> refused(final GuestCommand.Refusal refusal) {
            return new Result<>(Place.NONE, true, null, refusal);
        }
    }

    private final StateMachine<S, C, R> machine;
    private final boolean hasSessions;

    /** Null unless the states of the machine have guests. */
    private final GuestRules<S, C, R> rules;

    RepeatableMachine(final StateMachine<S, C, R> machine, final boolean hasSessions) {
        this.hasSessions = hasSessions;
        this.machine = machine;
        rules = machine instanceof HostingMachine<S, C, R> hosting ? new GuestRules<>(hosting) : null;
    }

    @Override
    public boolean hasGuests() {
        return rules != null;
    }

    @Override
    public List<GuestView> guestsOf(final Remembered<S, R> state) {
        return rules == null ? List.of() : state.guests().views(rules.machine().consumersOf(state.state()));
    }

    @Override
    public boolean hasEditions() {
        return rules != null && rules.machine().hasEditions();
    }

    @Override
    public boolean storesLimit(final Remembered<S, R> state) {
        return state.limitBytes() > 0;
    }

    @Override
    public Remembered<S, R> initialState() {
        return Remembered.of(machine.initialState(), Sessions.none());
    }

    @Override
    public Applied<Remembered<S, R>, Result<R>> apply(
            final Remembered<S, R> state, final Numbered<C> command, final GroupMember sender, final Place place) {
        final Sessions<R> answered = state.answered();
        final Place client = command.client();
        if (hasSessions && client.equals(Place.NONE)) {
            return new Applied<>(state.with(answered.begin(place)), new Result<>(place, true, null));
        }
        if (command.upkeep() instanceof Upkeep.Limit limit) {
            return new Applied<>(state.withLimit(limit.bytes()), new Result<>(client, true, null));
        }
        if (command.upkeep() instanceof Upkeep.Leap leap && leap.isValidAt(place)) {
            return leap(execute(state, command, sender, place), leap, sender, place);
        }
        if (command.upkeep() instanceof Upkeep.Relayed relayed) {
            return take(state, command, relayed, sender, place);
        }
        if (command.guest() != null && !(command.guest() instanceof GuestCommand.Send)) {
            return new Applied<>(rules.apply(state, command.guest(), sender, place), new Result<>(client, true, null));
        }
        if (!(command.guest() instanceof GuestCommand.Send send)) {
            return execute(state, command, sender, place);
        }
        final Guest guest = GuestRules.senderOf(send, state.guests()).orElse(null);
        if (guest == null) {
            return new Applied<>(state, Result.refused(GuestCommand.Refusal.NOT_HOSTED));
        }
        return send.number() == 0
                ? execute(state, command, guest.member(), place)
                : rules.write(state, command, send, guest, place);
    }

    /** The mark recognises a repetition from any node, so the answer need not be remembered. A repetition has none. */
    private Applied<Remembered<S, R>, Result<R>> take(
            final Remembered<S, R> state,
            final Numbered<C> command,
            final Upkeep.Relayed relayed,
            final GroupMember sender,
            final Place place) {
        final Serial mark = state.marks().getOrDefault(relayed.source(), Serial.NONE);
        if (!relayed.serial().isAfter(mark)) {
            return new Applied<>(state, new Result<>(command.client(), true, null));
        }
        if (relayed.after().isAfter(mark)) {
            return new Applied<>(state, Result.refused(GuestCommand.Refusal.TOO_EARLY));
        }
        final Applied<S, R> applied = machine.apply(state.state(), command.command(), sender, place);
        final Remembered<S, R> next = state.withState(applied.state());
        return new Applied<>(
                rules.machine().hasTaken(applied.result())
                        ? next.withMarks(state.marks().plus(relayed.source(), relayed.serial()))
                        : next,
                new Result<>(command.client(), true, applied.result()));
    }

    /** Adds the other ticks of a leap to its first one, if that has counted. */
    private Applied<Remembered<S, R>, Result<R>> leap(
            final Applied<Remembered<S, R>, Result<R>> first,
            final Upkeep.Leap leap,
            final GroupMember sender,
            final Place place) {
        final R answer = first.result().answer();
        if (!(machine instanceof TimedMachine<S, C, R> timed) || answer == null || !timed.hasCounted(answer)) {
            return first;
        }
        S next = first.state().state();
        for (int counted = 1; counted < leap.ticks(); counted++) {
            next = machine.apply(next, timed.tick(timed.timeOf(next).tick() + 1), sender, place)
                    .state();
        }
        return new Applied<>(first.state().withState(next), first.result());
    }

    private Applied<Remembered<S, R>, Result<R>> execute(
            final Remembered<S, R> state, final Numbered<C> command, final GroupMember sender, final Place place) {
        final Sessions<R> answered = state.answered();
        final Place client = command.client();
        final R known = answered.answerTo(client, command.number());
        if (known != null) {
            return new Applied<>(state, new Result<>(client, true, known));
        }
        if (command.isRepeated() && !answered.hasClient(client)) {
            return new Applied<>(state, new Result<>(client, false, null));
        }
        final Applied<S, R> applied = machine.apply(state.state(), command.command(), sender, place);
        return new Applied<>(
                new Remembered<>(
                        applied.state(),
                        hasSessions
                                ? answered.with(client, command.number(), command.heardBelow(), applied.result())
                                : answered,
                        state.guests(),
                        state.limitBytes(),
                        state.marks()),
                new Result<>(client, true, applied.result()));
    }

    @Override
    public Remembered<S, R> retain(
            final Remembered<S, R> state, final SortedSet<GroupMember> stayed, final Place place) {
        if (rules == null) {
            return Remembered.of(machine.retain(state.state(), stayed, place), state.answered());
        }
        // Only a round in a stored log can lack this mark.
        return rules.retain(stayed.contains(LogEntry.Agreed.UPKEEP) ? state : state.withLimit(0), stayed, place);
    }

    @Override
    public Content contentOf(final Remembered<S, R> state) {
        return rules == null
                ? InspectableMachine.contentOf(machine, state.state())
                : rules.machine().contentOf(state.state(), state.guests()::find);
    }

    /** A backup has no guests. */
    @Override
    public Remembered<S, R> forBackup(final Remembered<S, R> state) {
        return state.withState(InspectableMachine.forBackup(machine, state.state()))
                .with(Guests.none());
    }

    @Override
    public Remembered<S, R> renumbered(final Remembered<S, R> state, final UnaryOperator<Place> places) {
        if (!(machine instanceof InspectableMachine<S, C, R> inspectable)) {
            return state;
        }
        final UnaryOperator<R> renumber = result -> inspectable.renumberedResult(result, places);
        return new Remembered<>(
                inspectable.renumbered(state.state(), places),
                state.answered().withEach(renumber),
                rules == null ? state.guests() : state.guests().withEach(renumber, rules.machine()::bytesOf),
                state.limitBytes(),
                state.marks());
    }

    @Override
    public Remembered<S, R> beginningAt(final Remembered<S, R> state, final Place place) {
        return state.withState(InspectableMachine.beginningAt(machine, state.state(), place));
    }

    @Override
    public Footprint footprintOf(final Remembered<S, R> state) {
        final Footprint size = InspectableMachine.footprintOf(machine, state.state());
        return state.guests().isEmpty() && !storesLimit(state)
                ? size
                : new Footprint(
                        size.whenFull(),
                        size.heapBytes() + state.guests().heapBytes(),
                        size.bytes(),
                        storesLimit(state) ? state.limitBytes() : size.limitBytes(),
                        size.entries());
    }

    /**
     * The bytes of an application's own commands may begin with anything, so only {@code hasGuests} looks for a guest.
     */
    static <C> PayloadCodec<Numbered<C>> commands(final PayloadCodec<C> commands, final boolean hasGuests) {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final Numbered<C> numbered) {
                final byte[] command = UpkeepCodecs.encode(numbered.upkeep(), GuestCodecs.encode(numbered, commands));
                return ByteBuffer.allocate(4 * Long.BYTES + 1 + command.length)
                        .putLong(numbered.client().life())
                        .putLong(numbered.client().index())
                        .putLong(numbered.number())
                        .putLong(numbered.heardBelow())
                        .put((byte) (numbered.isRepeated() ? 1 : 0))
                        .put(command)
                        .array();
            }

            @Override
            public Numbered<C> decode(final byte[] payload) {
                try {
                    final ByteBuffer buffer = ByteBuffer.wrap(payload);
                    final Place client = new Place(buffer.getLong(), buffer.getLong());
                    final long number = buffer.getLong();
                    final long heardBelow = buffer.getLong();
                    final boolean isRepeated = buffer.get() != 0;
                    final Upkeep upkeep = hasGuests ? UpkeepCodecs.take(buffer) : null;
                    final GuestCommand guest = hasGuests && upkeep == null ? GuestCodecs.takeCommand(buffer) : null;
                    final C command = client.equals(Place.NONE) || upkeep instanceof Upkeep.Limit
                            ? null
                            : GuestCodecs.takeRest(buffer, guest, commands);
                    return new Numbered<>(client, number, heardBelow, isRepeated, guest, upkeep, command);
                } catch (final BufferUnderflowException e) {
                    throw new UnreadableMessageException("a command has " + payload.length + " bytes", e);
                }
            }
        };
    }

    static <S, R> PayloadCodec<Remembered<S, R>> states(final PayloadCodec<S> states, final PayloadCodec<R> results) {
        return new WrappingCodec<Remembered<S, R>, S>(states, Remembered::state) {
            @Override
            public ByteSource write(final Remembered<S, R> remembered) {
                final ByteSource state = wrapped.write(remembered.state());
                final byte[] length = ByteBuffer.allocate(Integer.BYTES)
                        .putInt(state.remainingBytes())
                        .array();
                return ByteSource.of(length).followedBy(state).followedBy(ByteSource.of(sessionsOf(remembered)));
            }

            private byte[] sessionsOf(final Remembered<S, R> remembered) {
                final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                final DataOutputStream out = new DataOutputStream(bytes);
                try {

                    out.writeLong(remembered.answered().commands());
                    for (final Map.Entry<Place, Sessions.Session<R>> entry :
                            remembered.answered().sessions().entrySet()) {
                        out.writeLong(entry.getKey().life());
                        out.writeLong(entry.getKey().index());
                        out.writeLong(entry.getValue().heardAt());
                        final Map<Long, R> answers = entry.getValue().answers().toMap();
                        out.writeInt(answers.size());
                        for (final Map.Entry<Long, R> answer : answers.entrySet()) {
                            out.writeLong(answer.getKey());
                            put(out, results.encode(answer.getValue()));
                        }
                    }
                } catch (final IOException e) {
                    throw new UncheckedIOException("not thrown in memory", e);
                }
                return bytes.toByteArray();
            }

            @Override
            public Remembered<S, R> read(final ByteSource bytes) {
                final int length = bytes.remainingBytes();
                try {
                    final S state = wrapped.read(bytes.section(bytes.takeInt()));
                    final ByteBuffer buffer = ByteBuffer.wrap(bytes.takeRest());
                    final long commands = buffer.getLong();
                    final TreeMap<Place, Sessions.Session<R>> sessions = new TreeMap<>();
                    while (buffer.hasRemaining()) {
                        final Place client = new Place(buffer.getLong(), buffer.getLong());
                        final long heardAt = buffer.getLong();
                        final TreeMap<Long, R> answers = new TreeMap<>();
                        for (int left = buffer.getInt(); left > 0; left--) {
                            answers.put(buffer.getLong(), results.decode(GuestCodecs.take(buffer, buffer.getInt())));
                        }
                        sessions.put(client, new Sessions.Session<>(heardAt, Answers.of(TreePMap.from(answers))));
                    }
                    return Remembered.of(state, new Sessions<>(TreePMap.from(sessions), commands));
                } catch (final BufferUnderflowException e) {
                    throw new UnreadableMessageException("a state has " + length + " bytes", e);
                }
            }
        };
    }

    private static void put(final DataOutputStream out, final byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
