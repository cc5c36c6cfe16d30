/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine.Applied;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.RepeatableMachine.Result;
import io.totemic.replicated.engine.core.LogEntry;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Applies the commands and rounds that concern the {@link Guests} of a state. */
record GuestRules<S, C, R>(HostingMachine<S, C, R> machine) {

    /** For a command that has no command of the state machine. */
    Remembered<S, R> apply(
            final Remembered<S, R> state, final GuestCommand command, final GroupMember sender, final Place place) {
        final Guests<R> guests = state.guests();
        if (command instanceof GuestCommand.Attach attach) {
            return state.with(guests.attach(attach, sender, place, machine::bytesOf));
        }
        final Guest guest = guests.byKey().get(command.key());
        if (guest == null) {
            return state;
        }
        if (!(command instanceof GuestCommand.End end)) {
            return state.with(guests.with(guest.revoked()));
        }
        final boolean isPlanned = end.since().equals(Place.NONE);
        if (!isPlanned && !end.since().equals(guest.since())) {
            return state;
        }
        return state.withState(machine.release(state.state(), guest.member(), isPlanned, place))
                .with(guests.without(guest.key()));
    }

    /** The guest that may send this command; empty if the command comes from an earlier host. */
    static Optional<Guest> senderOf(final GuestCommand.Send send, final Guests<?> guests) {
        return Optional.ofNullable(guests.byKey().get(send.key()))
                .filter(guest -> guest.epoch() == send.epoch() && !guest.isRevoked());
    }

    /** Executes a write that the client has numbered, unless any node has done so before. */
    Applied<Remembered<S, R>, Result<R>> write(
            final Remembered<S, R> state,
            final Numbered<C> command,
            final GuestCommand.Send send,
            final Guest guest,
            final Place place) {
        final Ledger<R> ledger = state.guests().ledgerOf(send.key()).from(send.answeredBelow(), machine::bytesOf);
        final R known = ledger.answers().get(send.number());
        if (known != null) {
            RareBranch.GUEST_REPEATS_A_WRITE.reach();
            return new Applied<>(state, new Result<>(command.client(), true, known));
        }
        final Optional<GuestCommand.Refusal> refusal = ledger.refusalOf(send);
        if (refusal.isPresent()) {
            return new Applied<>(state, Result.refused(refusal.get()));
        }
        final Applied<S, R> applied = machine.apply(state.state(), command.command(), guest.member(), place);
        final Guests<R> guests =
                state.guests().with(send.key(), ledger.with(send.number(), applied.result(), machine::bytesOf));
        return new Applied<>(
                state.withState(applied.state()).with(guests), new Result<>(command.client(), true, applied.result()));
    }

    /** A round without the mark takes all guests for lost replicas. It begins a life, or is in a stored log. */
    Remembered<S, R> retain(final Remembered<S, R> state, final SortedSet<GroupMember> stayed, final Place place) {
        if (!stayed.contains(LogEntry.Agreed.GUESTS)) {
            return state.withState(machine.retain(state.state(), stayed, place)).with(Guests.none());
        }
        final SortedSet<GroupMember> owners = new TreeSet<>(stayed);
        state.guests().byKey().values().forEach(guest -> owners.add(guest.member()));
        return state.withState(machine.retain(state.state(), owners, place))
                .with(state.guests().retain(stayed, place));
    }
}
