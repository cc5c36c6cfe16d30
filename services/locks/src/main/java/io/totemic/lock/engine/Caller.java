/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.NamePrefix;
import io.totemic.async.OpenTerm;
import io.totemic.calls.PendingCalls;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.Locks;
import io.totemic.lock.engine.TableSignal.Withdraw;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.Absences;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * One request of code that is no actor. The actor of the table writes here what becomes of it, and never waits for that
 * code. Whether the lock is held does not even depend on that actor: a grant counts only under the lease of the ring on
 * which the table has confirmed it, and the ring loop itself ends the lease of that ring and the membership of the
 * table.
 */
final class Caller implements LockGrant, LockEngine.News {
    /**
     * What a table has confirmed a grant under.
     *
     * @param isMember whether the table is still in its group
     * @param absence the last absence of its replica before the grant
     * @param isVouching whether all tables of the ring ask a holder's node before they refuse its lock
     */
    record Tenure(
            QuorumLease lease,
            RingId ring,
            AtomicBoolean isMember,
            Absences absences,
            long absence,
            boolean isVouching) {
        boolean isInForce() {
            return lease.isHeldOn(ring) && isMember.get() && !absences.hasBegunAfter(absence);
        }

        /** The same, but also while the table is confirmed on the next ring, until the lease of this one ends. */
        boolean lasts() {
            return lease.lastsFrom(ring) && isMember.get() && !absences.hasBegunAfter(absence);
        }
    }

    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CompletableFuture<Void> suspended = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final CompletableFuture<Mode> wanted = new CompletableFuture<>();

    // For threads that block. The table completes these itself, so they carry no callbacks of the application.
    private final CompletableFuture<Done> over = new CompletableFuture<>();
    private final CompletableFuture<Done> downgradeOver = new CompletableFuture<>();

    private final ActorRef<Command> table;
    private final String key;
    private final NamePrefix keys;
    private final PendingCalls calls;
    private final PendingCalls.Call<Locks.Attempt> call;
    private final AtomicBoolean hasTableEnded;
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private final AtomicInteger grants = new AtomicInteger();
    private volatile Runnable onChange = () -> {};
    private volatile boolean isLost;
    private volatile Place token;
    private volatile OpenTerm term;
    private volatile boolean isDowngrading;
    private volatile boolean isFreeAtOnce;
    private volatile boolean wasSuspended;

    /** Null unless the lock is granted. */
    private volatile Tenure tenure;

    /** Whether the application may have attached callbacks to the news. */
    private boolean isWatched;

    // Used only by the table.
    private final Set<CompletableFuture<?>> completed = Collections.newSetFromMap(new IdentityHashMap<>(2));
    private long number;

    Caller(
            final ActorRef<Command> table,
            final String key,
            final NamePrefix keys,
            final PendingCalls calls,
            final PendingCalls.Call<Locks.Attempt> call,
            final AtomicBoolean hasTableEnded) {
        this.hasTableEnded = hasTableEnded;
        this.table = table;
        this.key = key;
        this.keys = keys;
        this.calls = calls;
        this.call = call;
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public boolean isHeld() {
        final Tenure confirmed = tenure;
        return confirmed != null && !isReleased.get() && !calls.isRefusing() && confirmed.lasts();
    }

    @Override
    public Place token() {
        return token;
    }

    @Override
    public OpenTerm term() {
        return term;
    }

    @Override
    public int grant() {
        return tenure == null ? 0 : grants.get();
    }

    /** What the grant was last confirmed under; null while there is none. */
    Tenure tenure() {
        return tenure;
    }

    @Override
    public boolean isLost() {
        return isLost;
    }

    @Override
    public Optional<String> trouble() {
        return isLost || wasSuspended ? Optional.of(TROUBLE_ON_NODE) : Optional.empty();
    }

    @Override
    public void onChange(final Runnable action) {
        onChange = action;
    }

    @Override
    public void release() {
        if (!isReleased.getAndSet(true)) {
            table.tell(new Withdraw(this));
        }
    }

    @Override
    public boolean prepareRelease() {
        final Tenure confirmed = tenure;
        isFreeAtOnce = confirmed != null
                && confirmed.isVouching()
                && confirmed.isInForce()
                && term.openWrites().whenOver().isDone();
        return isFreeAtOnce;
    }

    /** Whether its owner was told that the release waits for nothing. Any write that is open now has come later. */
    boolean isFreeAtOnce() {
        return isFreeAtOnce;
    }

    @Override
    public CompletableFuture<Done> downgrade() {
        isDowngrading = true;
        table.tell(new TableSignal.Downgrade(this));
        return CompletableFuture.anyOf(downgradeOver, over).thenApply(either -> Done.getInstance());
    }

    @Override
    public void publish(final String value) {
        table.tell(new TableSignal.Publish(this, value));
    }

    @Override
    public boolean isReleased() {
        return isReleased.get();
    }

    @Override
    public CompletableFuture<Done> whenOver() {
        return over;
    }

    @Override
    public CompletableFuture<Void> lost() {
        return watched(lost);
    }

    @Override
    public CompletableFuture<Void> suspended() {
        return watched(suspended);
    }

    @Override
    public CompletableFuture<Void> released() {
        return watched(released);
    }

    @Override
    public CompletableFuture<Mode> wanted() {
        return watched(wanted);
    }

    private synchronized <T> CompletableFuture<T> watched(final CompletableFuture<T> news) {
        isWatched = true;
        return news;
    }

    // Called by the table.

    long number() {
        return number;
    }

    void onAccepted(final long requestNumber) {
        number = requestNumber;
        // A supervisor may have restarted the table since it ended.
        hasTableEnded.set(false);
    }

    void onTerm(final OpenTerm ofGrant) {
        term = ofGrant;
    }

    /** Whether the request is that of a thread or an office, which hear of the grant without a callback. */
    boolean isAwaited() {
        return call.isBlocking();
    }

    void onTableEnded() {
        hasTableEnded.set(true);
    }

    void onQueued() {
        call.onReplicated();
    }

    void onDowngradeOver() {
        if (isDowngrading) {
            downgradeOver.complete(Done.getInstance());
        }
    }

    void on(final Event event, final Tenure current) {
        if (event instanceof LockTable.Granted granted) {
            final boolean isFirst = grants.incrementAndGet() == 1;
            final boolean isDowngraded = !isFirst && !granted.token().equals(token);
            token = granted.token();
            tenure = current;
            if (isDowngraded) {
                onDowngradeOver();
            }
            if (isFirst) {
                call.answer(() -> new Locks.Held(keys.fullNameOf(key), this, this, granted.token()), this::release);
            }
        } else if (event instanceof LockTable.NotGranted refused) {
            call.answer(() -> new Locks.NotHeld(refused.reason(), refused.explanation()));
        } else if (grants.get() == 0) {
            call.answer(() -> new Locks.NotHeld(Reason.NOT_SERVING, "the request was withdrawn"));
        } else if (event instanceof LockTable.Wanted waiting) {
            complete(wanted, waiting.mode());
        } else if (event instanceof LockTable.Suspended) {
            wasSuspended = true;
            tenure = null;
            onDowngradeOver();
            complete(suspended, null);
        } else {
            if (event instanceof LockTable.Lost) {
                revoke();
            }
            over.complete(Done.getInstance());
            complete(released, null);
        }
        onChange.run();
    }

    /** A lock that is still granted is so on this ring too. */
    void confirm(final Tenure current) {
        if (tenure != null) {
            tenure = current;
        }
    }

    /** The table forgets the request, because its guest is no longer hosted here. */
    void onDetached() {

        tenure = null;
        if (grants.get() == 0) {
            call.answer(() -> new Locks.NotHeld(Reason.NOT_SERVING, "the session has left this node"));
        }
        over.complete(Done.getInstance());
    }

    /** The lock will never be held again. */
    void revoke() {
        tenure = null;
        isLost = true;
        complete(suspended, null);
        complete(lost, null);
        onChange.run();
    }

    /** Each in a task of its own, so that the callbacks of one may wait for another. */
    private <T> void complete(final CompletableFuture<T> future, final T value) {
        if (completed.add(future) && !completeIfUnwatched(future, value)) {
            calls.callBack(() -> future.complete(value));
        }
    }

    /** News without callbacks needs no thread for them. */
    private synchronized <T> boolean completeIfUnwatched(final CompletableFuture<T> future, final T value) {
        return !isWatched && future.complete(value);
    }
}
