/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.NamePrefix;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Deadline;
import io.totemic.async.Onlooker;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.ThreadLocks.Outcome;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A fair, reentrant lock of the cluster that belongs to a thread. All that one {@link Locks} returns for a key are the
 * same lock.
 *
 * <p>Unlike a lock within a JVM it can be lost. Then {@link #isHeldByCurrentThread} is false, and {@link #token},
 * {@link #unlock} and entering it again throw {@link LockLostException}; while the ring changes, they wait until that
 * is known. Until one of these calls has told the thread of the loss, its node or client refuses all its writes that
 * carry no fencing token. Without quorum {@link #lock} waits, and {@link #tryLock} is false.
 *
 * <p>All ways to take the lock throw {@code IllegalStateException} if the table is closed. {@link #lock} also does if
 * the table is full, or the thread has only the read lock.
 */
public final class FencedLock implements Lock {

    /** How long {@code tryLock} of a holder waits for the end of a change of the ring, however short its timeout is. */
    private static final Duration REENTRY_WAIT_MIN = Duration.ofSeconds(1);

    /** How a thread waits; {@code X} is what an interrupt makes it throw. */
    private interface Waiting<X extends Exception> {
        Outcome request(Duration patience) throws X;

        Hold.Standing confirm(Hold hold, Deadline deadline) throws X;
    }

    private final class Uninterruptibly implements Waiting<RuntimeException> {
        @Override
        public Outcome request(final Duration patience) {
            return locks.await(key, mode, patience);
        }

        @Override
        public Hold.Standing confirm(final Hold hold, final Deadline deadline) {
            return hold.awaitUninterruptibly(deadline);
        }
    }

    private final class Interruptibly implements Waiting<InterruptedException> {
        Interruptibly() throws InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }

        @Override
        public Outcome request(final Duration patience) throws InterruptedException {
            return locks.awaitInterruptibly(key, mode, patience);
        }

        @Override
        public Hold.Standing confirm(final Hold hold, final Deadline deadline) throws InterruptedException {
            final Hold.Standing standing = hold.await(deadline);
            if (standing == Hold.Standing.IN_DOUBT && Thread.interrupted()) {
                throw new InterruptedException();
            }
            return standing;
        }
    }

    private final ThreadLocks locks;
    private final String key;
    private final Mode mode;
    private final boolean isReentryTimed;

    FencedLock(final ThreadLocks locks, final String key, final Mode mode) {
        this(locks, key, mode, true);
    }

    private FencedLock(final ThreadLocks locks, final String key, final Mode mode, final boolean isReentryTimed) {
        this.isReentryTimed = isReentryTimed;
        this.locks = locks;
        this.key = key;
        this.mode = mode;
    }

    /**
     * The same lock, whose {@code tryLock} is never false for its holder: while the ring changes it waits, as
     * {@link #lock} does. Spring's leader election takes false to mean that it has nothing left to unlock.
     */
    @InternalApi
    public FencedLock withUntimedReentry() {
        return new FencedLock(locks, key, mode, false);
    }

    @Override
    public void lock() {
        enter(new Uninterruptibly(), null);
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        enter(new Interruptibly(), null);
    }

    /**
     * Waits for no holder, but for the answer of the cluster. If the table is starting, that includes the rest of its
     * takeover delay.
     */
    @Override
    public boolean tryLock() {
        return enter(new Uninterruptibly(), Duration.ZERO);
    }

    /** The timeout limits the wait for other holders. The answer of the cluster is awaited as in {@link #tryLock()}. */
    @Override
    public boolean tryLock(final long timeout, final TimeUnit unit) throws InterruptedException {
        return enter(new Interruptibly(), Duration.ofNanos(Math.max(0, unit.toNanos(timeout))));
    }

    /** Without a timeout, this returns true or throws. */
    private <X extends Exception> boolean enter(final Waiting<X> waiting, final Duration timeout) throws X {
        final Hold hold = locks.holdsOfThread().get(key);
        if (hold != null && !hold.isGivenUp()) {
            return enterAgain(hold, waiting, timeout);
        }
        final Outcome attempt = timeout == null ? awaitGrant(waiting) : waiting.request(timeout);
        if (attempt instanceof ThreadLocks.Granted granted) {
            locks.holdsOfThread().put(key, new Hold(granted.grant(), locks, key, mode, hold));
        } else if (attempt instanceof ThreadLocks.Refused refused && (timeout == null || refused.isFinal())) {
            throw refusal(refused.explanation());
        }
        return attempt instanceof ThreadLocks.Granted;
    }

    private <X extends Exception> boolean enterAgain(final Hold hold, final Waiting<X> waiting, final Duration timeout)
            throws X {
        if (mode == Mode.EXCLUSIVE && hold.count(mode) == 0) {
            if (timeout == null) {
                throw refusal("this thread has the read lock, and would wait for itself");
            }
            return false;
        }
        final boolean isTimed = timeout != null && isReentryTimed;
        final Duration limit =
                !isTimed ? Hold.IN_DOUBT_MAX : timeout.compareTo(REENTRY_WAIT_MIN) > 0 ? timeout : REENTRY_WAIT_MIN;
        final Hold.Standing standing = waiting.confirm(hold, Deadline.after(limit));
        if (standing == Hold.Standing.HELD) {
            hold.enter(mode);
        } else if (standing == Hold.Standing.LOST || !isTimed) {
            hold.onTold(false);
            throw new LockLostException(hold.held());
        }
        return standing == Hold.Standing.HELD;
    }

    /** Only a wait without a deadline can be part of a deadlock. */
    private <X extends Exception> Outcome awaitGrant(final Waiting<X> waiting) throws X {
        final Onlooker onlooker = Onlooker.current();
        if (!onlooker.equals(Onlooker.NONE)) {
            onlooker.onLockWait(locks.sideOf(key, isShared()), waiting instanceof Interruptibly, Hold.ofThread());
        }
        try {
            return waiting.request(null);
        } finally {
            onlooker.onLockWaitOver();
        }
    }

    private IllegalStateException refusal(final String explanation) {
        return new IllegalStateException("lock " + key + " cannot be granted: " + explanation);
    }

    /**
     * Leaves the lock once. If that was the last time, this waits for the writes that are still open, and a
     * {@link #tryLock()} on any node then finds the lock free. If the thread leaves the write lock and keeps the read
     * lock, other readers are admitted, and the token grows.
     *
     * @throws LockLostException if it was lost; it has been left all the same
     * @throws IllegalMonitorStateException if this thread has not entered it
     */
    @Override
    public void unlock() {
        final Hold hold = own();
        final boolean wasHeld = hold.isConfirmed();
        hold.leave(mode);
        locks.holdsOfThread().compute(key, (same, innermost) -> innermost.remaining());
        if (hold.isLeft()) {
            hold.release(wasHeld);
        } else if (mode == Mode.EXCLUSIVE && hold.count(mode) == 0 && !hold.isGivenUp()) {
            hold.downgrade();
        }
        if (!wasHeld) {
            throw new LockLostException(hold.held(), ". This undoes no write that has returned without an exception");
        }
    }

    /**
     * The fencing token of this thread.
     *
     * @throws LockLostException if the lock was lost
     * @throws IllegalMonitorStateException if this thread has not entered it
     */
    public Place token() {
        final Hold hold = own();
        if (!hold.isConfirmed()) {
            throw new LockLostException(hold.held());
        }
        return hold.held().token();
    }

    /**
     * Whether this thread holds the lock at this moment. While the ring changes, waits until that is known.
     *
     * <p>False after a loss is final. The thread then need not unlock: the lock is released, and the next {@link #lock}
     * requests it anew, with a count of one. So {@code if (lock.isHeldByCurrentThread()) lock.unlock()} is safe. When
     * the thread has left the new grant, it has the lost one again, with its count. So an outer section is still told
     * that it has lost the lock, and never that it has not entered it.
     */
    public boolean isHeldByCurrentThread() {
        final Hold hold = entered();
        if (hold == null) {
            return false;
        }
        final boolean isHeld = hold.isConfirmed();
        if (!isHeld) {
            // Otherwise a lock that was only suspended would return to a thread that will never unlock it.
            hold.held().release();
        }
        return isHeld;
    }

    /** How often this thread has entered its innermost grant and not left it, even if that is lost. Never waits. */
    public int getHoldCount() {
        final Hold hold = entered();
        return hold == null ? 0 : hold.count(mode);
    }

    /**
     * The key of this lock in full, which names the same lock and its fence in any call. With the prefix {@code shop/}
     * that is {@code shop/tea} for {@code tea}, and {@code ../rates} for {@code ../rates}.
     */
    public String key() {
        return locks.fullNameOf(key);
    }

    /** The name in the cluster of the fence that this lock has in a map with this prefix. */
    @InternalApi
    public String fenceUnder(final NamePrefix ofMap) {
        return locks.fenceOf(key, ofMap);
    }

    /** Whether this is a read lock, which several threads can hold at once. */
    @InternalApi
    public boolean isShared() {
        return mode == Mode.SHARED;
    }

    /** Not supported. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock of the cluster has no conditions");
    }

    private Hold own() {
        final Hold hold = entered();
        if (hold == null) {
            throw new IllegalMonitorStateException("this thread does not hold lock " + key);
        }
        return hold;
    }

    Hold entered() {
        final Hold innermost = locks.holdsOfThread().get(key);
        return innermost == null ? null : innermost.of(mode);
    }
}
