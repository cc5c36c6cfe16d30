/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.async.LockScope;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LimitCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.NotDoneException;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.GuestCall;
import io.totemic.spi.OpenState;
import io.totemic.spi.ReplicaRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Passes the calls of clients to the states that they name: for a lasting session, as its guest. Part of the actor. */
record StateCalls(Map<StateKind, ClientRequests> types, RunningCalls running, ReplicaRegistry replicas) {

    static Answer notAttached(final StateName state) {
        return Refusal.NOT_ATTACHED.because(
                "attach the session to " + state.path() + " first, and wait for that answer");
    }

    void make(
            final Question question,
            final OpenState state,
            final Optional<ClientSession> session,
            final WriteChain.Link link,
            final long arrivedNs) {
        try {
            running.add(question, begin((Call.ToState) question.call(), state, session, link), state, arrivedNs);
        } catch (final NotDoneException unsendable) {
            question.refuse(unsendable.reason(), unsendable.explanation());
        }
    }

    private ClientRequests.Running begin(
            final Call.ToState call,
            final OpenState state,
            final Optional<ClientSession> session,
            final WriteChain.Link link) {
        final Visits visits = session.flatMap(known -> known.visits).orElse(null);
        final Call.Once once = call instanceof Call.Numbered write ? write.once() : null;
        if (visits == null && (once != null || call instanceof SessionCall.Attach)) {
            return ClientRequests.Running.of(
                    Refusal.NOT_RESUMABLE.because("this needs a session that was opened as resumable"));
        }
        if (call instanceof SessionCall.Attach attach) {
            return attach(visits, attach, state);
        }
        if (call instanceof LimitCall.SetLimits set) {
            return setLimits(set, state);
        }
        if (call instanceof LimitCall.GetLimits) {
            final StateLimits limits = state.limits();
            return ClientRequests.Running.of(state.obstacle()
                    .<Answer>map(why -> Refusal.STATE_NOT_SERVING.because(call.state() + " does not serve: " + why))
                    .orElseGet(() -> new Answer.StoredLimits(limits.bytes(), limits.events(), limits.ageSeconds())));
        }
        final ClientRequests type = types.get(call.state().kind());
        final ClientRequests.Session sender =
                session.map(known -> known.ofTypes).orElse(ClientRequests.Session.NONE);
        if (visits == null || call.attachesTo().isEmpty()) {
            return type.make(call, state, sender);
        }
        final LockScope scope = visits.scopeOf(once == null || once.underLock());
        final long number = once == null ? 0 : once.number();
        return visits.find(call.state())
                .map(visit -> type.make(
                        call, state, sender, new GuestCall(visit, number, link.after(), link.answeredBelow(), scope)))
                .orElseGet(() -> ClientRequests.Running.of(notAttached(call.state())));
    }

    private static ClientRequests.Running setLimits(final LimitCall.SetLimits call, final OpenState state) {
        final CompletionStage<Void> stored = state.setLimits(call.toLimits());
        return new ClientRequests.Running(stored.thenApply(done -> new Answer.Done()), stored.toCompletableFuture());
    }

    /** The attachment goes on after the time of the call, whose answer then says what the state is waiting for. */
    private ClientRequests.Running attach(final Visits visits, final SessionCall.Attach call, final OpenState state) {
        final CompletableFuture<Answer> interest = new CompletableFuture<>();
        final CompletableFuture<Answer> timedOut =
                interest.exceptionally(cancelled -> Refusal.STATE_NOT_SERVING.because(call.state() + " does not serve: "
                        + replicas.reasonOf(call.state().group()).orElse("it has not answered in time")));
        return new ClientRequests.Running(
                timedOut.applyToEither(visits.attach(call, state), answer -> answer), interest);
    }
}
