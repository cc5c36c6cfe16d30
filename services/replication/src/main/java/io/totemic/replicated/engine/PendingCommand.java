/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.async.LockScope;
import io.totemic.protocol.RareBranch;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Result;
import io.totemic.spi.GuestCall;
import io.totemic.spi.Visit;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A call of a {@link ReplicaClient} that has no final answer yet, and what its attempts have shown. */
final class PendingCommand<S, C, R> {
    /** What a command and its answer need beside the sizes that the request states. */
    private static final long OVERHEAD_BYTES = 128;

    /** A command that concerns only the guests of the state. Its client hears whether it was applied. */
    record AboutGuest<S, C, R>(Supplier<GuestCommand> maker, Consumer<Boolean> client) implements Request<S, C, R> {
        @Override
        public boolean isWrite() {
            return false;
        }

        @Override
        public C command(final Observation<S> replica) {
            return null;
        }

        @Override
        public void answer(final Answer<R> answer) {
            client.accept(answer instanceof Done<R>);
        }

        @Override
        public boolean isAdmitted() {
            return true;
        }
    }

    final Request<S, C, R> request;
    /** The credit that the attempt in flight has taken; 0 if none is in flight. */
    long bytesInFlight;

    private boolean mayBeExecuted;

    PendingCommand(final Request<S, C, R> request) {
        this.request = request;
    }

    long bytesIn(final S state) {
        return OVERHEAD_BYTES
                + request.bytes()
                + request.addedBytes(state)
                + (long) Spacers.BYTES * request.spacers().map(Spacers::count).orElse(0);
    }

    /** The next attempt. The replicas may forget the results of the calls before {@code firstOpen}. */
    Numbered<C> attempt(final Place client, final long number, final long firstOpen, final Observation<S> replica) {
        final int revision = request instanceof Revisable<S, C, R> revisable ? revisable.revisions() : 0;
        final long room = Revisable.REVISIONS_MAX;
        return new Numbered<>(
                client,
                number * room + revision,
                firstOpen * room,
                mayBeExecuted,
                guestPart(revision),
                request.upkeep(replica).orElse(null),
                request.command(replica));
    }

    /** Null if the command concerns no guest. */
    private GuestCommand guestPart(final int revision) {
        if (request instanceof AboutGuest<S, C, R> about) {
            return about.maker.get();
        }
        final GuestCall call = request.guest().orElse(null);
        if (call == null) {
            return null;
        }
        final long room = Revisable.REVISIONS_MAX;
        final Visit.Identity identity = call.visit().identity();
        final long number = call.number() == 0 ? 0 : call.number() * room + revision;
        return new GuestCommand.Send(
                identity.key(), identity.epoch(), number, call.after() * room, call.answeredBelow() * room);
    }

    /** What the caller is told if no further attempt may be made; empty if one may. */
    Optional<Answer<R>> refusalOn(final Observation<S> replica, final LockScope.Standing locks) {
        if (locks == LockScope.Standing.LOST) {
            RareBranch.WRITE_OUTLIVES_ITS_LOCK.reach();
            return Optional.of(mayBeExecuted ? new Unknown<>(LockScope.LOST) : new TryAgain<>(LockScope.LOST));
        }
        return request.refusalOn(replica).map(why -> mayBeExecuted ? new Unknown<>(why) : new Refused<>(why));
    }

    private Answer<R> notDone(final GuestCommand.Refusal refusal) {
        if (mayBeExecuted) {
            return new Unknown<>(refusal.explanation);
        }
        return refusal == GuestCommand.Refusal.TOO_LATE
                ? new Refused<>(refusal.explanation)
                : new TryAgain<>(refusal.explanation);
    }

    /** Whether later calls must wait for the answer to the last attempt. */
    boolean isProvisional() {
        return request instanceof Revisable<S, C, R> revisable && revisable.isProvisional();
    }

    boolean mayBeExecuted() {
        return mayBeExecuted || bytesInFlight > 0;
    }

    /** Returns what the caller is told, or nothing if the command must be sent again. */
    Optional<Answer<R>> onAnswer(final Answer<Result<R>> answer) {
        bytesInFlight = 0;
        mayBeExecuted |= answer instanceof Unknown<?>;
        if (answer instanceof Refused<?> refused) {
            return Optional.of(mayBeExecuted ? new Unknown<>(refused.reason()) : new Refused<>(refused.reason()));
        }
        if (!(answer instanceof Done<Result<R>> done)) {
            return Optional.empty();
        }
        if (!done.result().isKnown()) {
            return Optional.of(new Unknown<>());
        }
        if (done.result().refusal() != null) {
            return Optional.of(notDone(done.result().refusal()));
        }
        final R result = done.result().answer();
        // A guest may get the answer to what another node has sent, which may have been provisional.
        if (request instanceof Revisable<S, C, R> revisable
                && (isProvisional() || request.guest().isPresent())
                && revisable.needsRevision(result)) {
            mayBeExecuted = false;
            return revisable.revisions() < Revisable.REVISIONS_MAX
                    ? Optional.empty()
                    : Optional.of(new TryAgain<>("others keep changing what it depends on"));
        }
        return Optional.of(new Done<>(result, done.place()));
    }
}
