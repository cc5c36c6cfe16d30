/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.LockCall;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.lock.engine.TableCalls;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A lock that a session has requested, and what its client was last told of it. Part of the actor. */
final class SessionLock {
    /** A lease is renewed when a quarter of it is over. */
    private static final int RENEWALS = 4;

    final LockCall.Acquire call;
    final TableCalls table;
    final ProxyLock proxy;
    private final Optional<Visit> visit;
    private Answer.LockState toldState = Answer.LockState.WAITING;
    private boolean isLeased;
    private long renewAtNs;

    /** {@code guest} is empty if the session ends with this node. */
    SessionLock(
            final LockCall.Acquire call,
            final TableCalls table,
            final Optional<ProxyLock.OfGuest> guest,
            final Runnable onChange) {
        this.call = call;
        this.table = table;
        visit = guest.map(ProxyLock.OfGuest::visit);
        proxy = new ProxyLock(
                table,
                call.election() == null ? call.key() : Candidate.KEY,
                call.shared() ? Mode.SHARED : Mode.EXCLUSIVE,
                call.timeoutMs() == null ? null : Duration.ofMillis(call.timeoutMs()),
                guest,
                onChange);
    }

    boolean isRepeatedBy(final LockCall.Acquire other) {
        return Objects.equals(call.key(), other.key())
                && Objects.equals(call.election(), other.election())
                && call.shared() == other.shared();
    }

    /** A table that stops hosting a guest ends its requests here, but they may go on elsewhere. */
    Answer.LockState state() {
        final Answer.LockState here = stateHere();
        return visit.filter(guest -> guest.standing().isFinal()).isPresent() ? toldState : here;
    }

    private Answer.LockState stateHere() {
        final Optional<Locks.NotHeld> refusal = proxy.refusal();
        if (refusal.isPresent()) {
            return switch (refusal.get().reason()) {
                case BUSY -> Answer.LockState.BUSY;
                case FULL -> Answer.LockState.FULL;
                case NOT_SERVING -> Answer.LockState.NOT_SERVING;
            };
        }
        if (proxy.isLost()) {
            return Answer.LockState.LOST;
        }
        return proxy.token().isPresent() ? Answer.LockState.GRANTED : Answer.LockState.WAITING;
    }

    boolean isLostUntold() {
        return toldState == Answer.LockState.GRANTED && proxy.isLost();
    }

    /** A renewal that cannot be given is news too. Otherwise the client would blame itself for the gap. */
    boolean hasNews(final long nowNs) {
        return state() != toldState
                || (isLeased ? nowNs - renewAtNs >= 0 : !proxy.lease().isZero());
    }

    /** The answer to a call that has arrived at {@code arrivedNs}. {@code nowNs} must have been read before this. */
    Answer.Lock report(final long arrivedNs, final long nowNs) {
        toldState = state();
        final long remainingNs =
                toldState == Answer.LockState.GRANTED ? proxy.lease().toNanos() : 0;
        isLeased = remainingNs > 0;
        renewAtNs = nowNs + remainingNs / RENEWALS;
        // The client counts from before its call arrived, by a clock that may be slower by a tenth.
        final long leaseNs = isLeased ? (nowNs - arrivedNs + remainingNs) / 10 * 9 : 0;
        return new Answer.Lock(
                call.id(),
                toldState,
                proxy.token().orElse(null),
                TimeUnit.NANOSECONDS.toMillis(leaseNs),
                proxy.refusal().map(Locks.NotHeld::explanation).orElse(null));
    }
}
