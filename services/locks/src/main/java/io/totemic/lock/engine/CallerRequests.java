/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.Claims.Claim;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.lock.engine.TableSignal.Call;
import io.totemic.protocol.Effects;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The requests of code that is no actor: threads, futures and clients. Part of the actor of the table. */
final class CallerRequests {

    private static final Duration THREADS_INTERVAL = Duration.ofSeconds(2);

    private final TimerScheduler<Command> timers;
    private final RequestTimers requestTimers;
    private final Claims claims;
    private final TableStatus status;
    private final LockReplica<TableState, Change, Outcome> replica;
    private final TableRequests requests;
    private final Effects<TableEffect> effects;

    CallerRequests(
            final TimerScheduler<Command> timers,
            final RequestTimers requestTimers,
            final Claims claims,
            final TableStatus status,
            final LockReplica<TableState, Change, Outcome> replica,
            final TableRequests requests,
            final Effects<TableEffect> effects) {
        this.timers = timers;
        this.requestTimers = requestTimers;
        this.claims = claims;
        this.status = status;
        this.replica = replica;
        this.requests = requests;
        this.effects = effects;
    }

    void onCall(final Call call) {
        final Caller caller = call.caller();
        if (status.ended().isPresent()) {
            caller.onTableEnded();
            caller.on(status.notServing(caller.key()), null);
            return;
        }
        final boolean isOfClient = call.origin() == TableSignal.Origin.CLIENT;
        caller.onAccepted(
                claims.add(new Claim(caller.key(), null, caller, isOfClient, false), call.mode(), call.patience()));
        if (call.origin() == TableSignal.Origin.PEKKO_LEASE) {
            requestTimers.makePunctual(caller.number(), call.patience());
        }
    }

    void onWithdraw(final Caller caller) {
        if (caller.isFreeAtOnce()) {
            withdraw(caller);
        } else if (claims.isOpen(caller)) {
            replica.afterWrites(caller.number(), () -> withdraw(caller));
        }
    }

    void onSuspended() {
        claims.callers().stream().filter(Caller::isReleased).forEach(this::withdraw);
    }

    /** A caller does not wait for quorum to hear of its release: the lock is released then, or has passed on. */
    private void withdraw(final Caller caller) {
        if (!claims.isOpen(caller)) {
            return;
        }
        if ((caller.grant() == 0 && !caller.isLost()) || replica.watch.standing() == RingWatch.Standing.SUSPENDED) {
            requests.onAbandoned(caller.number(), effects);
        } else {
            claims.release(caller.number());
        }
    }

    void onDowngrade(final Caller caller) {
        replica.afterWrites(caller.number(), () -> downgrade(caller));
    }

    private void downgrade(final Caller caller) {
        final boolean isOpen = claims.isOpen(caller);
        if (isOpen) {
            requests.onDowngrade(caller.number(), effects);
        }
        if (!isOpen || requests.isShared(caller.number()) || replica.watch.standing() == RingWatch.Standing.SUSPENDED) {
            caller.onDowngradeOver();
        }
    }

    void onPublish(final Caller caller, final String value) {
        if (claims.isOpen(caller)) {
            requests.onPublish(caller.number(), value, effects);
        }
    }

    void tell(final Notice notice, final Caller caller, final Event event, final Caller.Tenure tenure) {
        if (notice == Notice.GRANTED && caller.isAwaited()) {
            lookAtThreadsLater();
        }
        caller.on(event, tenure);
    }

    /** Warns of threads that have ended with their locks. */
    void lookAtThreads() {
        for (final Caller caller : claims.callers()) {
            if (caller.term() != null && caller.term().lookAtOwner(caller.key())) {
                lookAtThreadsLater();
            }
        }
    }

    private void lookAtThreadsLater() {
        if (!timers.isTimerActive(TableSignal.LookAtThreads.class)) {
            timers.startSingleTimer(TableSignal.LookAtThreads.class, new TableSignal.LookAtThreads(), THREADS_INTERVAL);
        }
    }
}
