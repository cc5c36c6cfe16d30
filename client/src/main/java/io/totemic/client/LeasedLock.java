/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.LockScope;
import io.totemic.async.OpenTerm;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.ThreadLocks;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One request of a client for a lock, and the lease under which the lock is held. The loop writes here what the node
 * says. Whether the lock is held depends only on the clock, so it is right even while the loop stands still.
 */
final class LeasedLock implements LockGrant, LockScope.Holding {
    /** What is requested: either the key of a lock or an election. The timeout is null for an unlimited wait. */
    record Wish(String key, String election, Mode mode, Duration timeout) {}

    final Wish wish;
    final long requestedNs;
    final CompletableFuture<ThreadLocks.Outcome> outcome = new CompletableFuture<>();
    final CompletableFuture<Void> over = new CompletableFuture<>();

    /** Completes when the lock may have passed on. */
    final CompletableFuture<Void> revoked = new CompletableFuture<>();

    /** Why the lock was not granted; null if this client may not have it. Set before {@link #outcome} completes. */
    volatile LockTable.Reason refusal;

    // Used only by the loop.
    Session session;
    long id;
    boolean isAccepted;

    String value;
    Runnable cancelTimer = () -> {};
    private int grants;

    private final Loop loop;
    private final ClientLocks locks;
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private volatile Runnable onChange = () -> {};
    private volatile Place token;
    private volatile OpenTerm term;
    private volatile long untilNs;
    private volatile int grant;
    private volatile boolean isLost;
    private volatile String trouble;

    /** From then on the term says what becomes of its writes. */
    private volatile boolean hasEnded;

    LeasedLock(final Loop loop, final ClientLocks locks, final Wish wish) {
        this.loop = loop;
        this.locks = locks;
        this.wish = wish;
        requestedNs = loop.nowNs();
        untilNs = requestedNs;
    }

    boolean wasGranted() {
        return grants > 0;
    }

    /** The node has confirmed the lock in its answer to a call that was sent at {@code sentNs}. */
    void onLease(final Answer.Lock lease, final long sentNs) {
        // The answer may have been on its way for any time, so only the moment of the call is certain.
        final long endNs = sentNs + TimeUnit.MILLISECONDS.toNanos(lease.leaseMs());
        if (revoked.isDone() || endNs - loop.nowNs() <= 0) {
            return;
        }
        if (isLost) {
            // The last writes of a holder that has retired still need the lease.
            untilNs = endNs - untilNs > 0 ? endNs : untilNs;
            return;
        }
        token = token == null || lease.token().compareTo(token) > 0 ? lease.token() : token;
        if (endNs - untilNs > 0) {
            untilNs = endNs;
            cancelTimer.run();
            cancelTimer = loop.at(endNs, this::onLeaseOver);
        }
        if (grant == 0) {
            if (grants == 0) {
                term = loop.terms.begin(this, loop::nowNs);
            }
            grant = ++grants;
            onChange.run();
        }
        if (term != null) {
            term.lookAtOwner(key());
        }
    }

    private void onLeaseOver() {
        trouble = "its lease has run out, because " + locks.whyUnleased();
        suspend();
        locks.onLeaseOver(untilNs);
    }

    @Override
    public Optional<String> trouble() {
        return Optional.ofNullable(trouble);
    }

    StateName table() {
        return wish.election == null ? StateName.LOCKS : new StateName(Candidate.ELECTIONS, wish.election);
    }

    private void suspend() {
        grant = 0;
        onChange.run();
    }

    /** The release is about to be sent. The writes of its term are over. */
    void onReleasing() {
        end(hasLease() ? LockScope.Standing.SAFE : LockScope.Standing.LOST);
    }

    private void end(final LockScope.Standing how) {
        if (term != null) {
            term.end(how == LockScope.Standing.LOST);
        }
        hasEnded = true;
    }

    @Override
    public LockScope.Standing standing() {
        return hasLease() || hasEnded ? LockScope.Standing.SAFE : LockScope.Standing.IN_DOUBT;
    }

    /** The lock will never be held again, and may have passed on. */
    void revoke(final String why) {
        end(LockScope.Standing.LOST);
        retire(why);
        revoked.complete(null);
    }

    /** The holder gives the lock up, and is told to stop as at a loss. Its release is still an orderly one. */
    void retire(final String why) {
        trouble = isLost ? trouble : why;
        isLost = true;
        cancelTimer.run();
        suspend();
    }

    @Override
    public String key() {
        return wish.key == null ? wish.election : wish.key;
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
    public boolean isHeld() {
        return hasLease() && !isLost && !isReleased.get();
    }

    boolean hasLease() { // The end is read before the clock, because the reader may be paused in between.
        final long endNs = untilNs;
        return loop.nowNs() - endNs < 0;
    }

    @Override
    public Duration remaining() {
        return Duration.ofNanos(isHeld() ? Math.max(0, untilNs - loop.nowNs()) : 0);
    }

    @Override
    public int grant() {
        return grant;
    }

    @Override
    public boolean isInDoubt() {
        return !isLost;
    }

    @Override
    public boolean isLost() {
        return isLost;
    }

    @Override
    public boolean isReleased() {
        return isReleased.get();
    }

    @Override
    public void release() {
        Optional.ofNullable(term).ifPresent(OpenTerm::unshare);
        if (!isReleased.getAndSet(true)) {
            loop.run(() -> locks.release(this));
        }
    }

    @Override
    public Future<?> whenOver() {
        return over;
    }

    @Override
    public Future<?> downgrade() {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        loop.run(() -> afterWrites(() -> locks.downgrade(this, () -> done.complete(null))));
        return done;
    }

    /**
     * Has the loop run a step that lets others have this lock, once the writes under it are over. No write is given up
     * for that, because one that was sent could still arrive. Each ends at its own timeout.
     */
    void afterWrites(final Runnable step) {
        final var _ = term.openWrites().whenOver().runAfterEitherAsync(revoked, step, loop::run);
    }

    boolean hasOpenWrites() {
        return term != null
                && !term.openWrites().whenOver().toCompletableFuture().isDone();
    }

    @Override
    public void publish(final String text) {
        loop.run(() -> locks.publish(this, text));
    }

    @Override
    public void onChange(final Runnable action) {
        onChange = action;
    }
}
