/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * A fair, reentrant lock of the cluster that belongs to a thread. All that one {@link Locks} returns for a key are the
 * same lock.
 *
 * <p>Unlike a lock within a JVM it can be lost. Then {@link #token}, {@link #unlock} and entering it again throw
 * {@link LockLostException}; while the ring changes, they wait until that is known. Without quorum {@link #lock} waits.
 * It throws {@code IllegalStateException} if the table is closed or full, or the thread has only the read lock.
 */
public final class FencedLock implements Lock {
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(2);
    private static final Duration IN_DOUBT_MAX = Duration.ofSeconds(30);

    record Holder(String key, Thread thread) {}

    /** What a thread was granted, and how often it has entered each side. */
    record Hold(Held held, Mode granted, Map<Mode, Integer> entries) {}

    /** A way to ask the table. */
    private interface Request<X extends Exception> {
        Attempt send() throws X;
    }

    private final Locks locks;
    private final Map<Holder, Hold> holds;
    private final String key;
    private final Mode mode;

    FencedLock(final Locks locks, final Map<Holder, Hold> holds, final String key, final Mode mode) {
        this.locks = locks;
        this.holds = holds;
        this.key = key;
        this.mode = mode;
    }

    @Override
    public void lock() {
        require(enter(() -> locks.acquire(key, mode, null).toCompletableFuture().join()));
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        require(enterInterruptibly(null));
    }

    /** Waits for no holder, but for the answer of the cluster. */
    @Override
    public boolean tryLock() {
        return enter(() -> locks.acquire(key, mode, Duration.ZERO)
                        .toCompletableFuture()
                        .join())
                instanceof Held;
    }

    @Override
    public boolean tryLock(final long timeout, final TimeUnit unit) throws InterruptedException {
        return enterInterruptibly(Duration.ofNanos(Math.max(0, unit.toNanos(timeout)))) instanceof Held;
    }

    private Attempt enterInterruptibly(final Duration timeout) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return enter(() -> locks.tryLock(key, mode, timeout));
    }

    private <X extends Exception> Attempt enter(final Request<X> request) throws X {
        final Hold hold = holds.get(holder());
        if (hold == null) {
            final Attempt attempt = request.send();
            if (attempt instanceof Held held) {
                holds.put(holder(), new Hold(held, mode, new EnumMap<>(Map.of(mode, 1))));
            }
            return attempt;
        }
        if (mode == Mode.EXCLUSIVE && hold.granted == Mode.SHARED) {
            return new Locks.NotHeld(LockTable.Reason.BUSY, "this thread has the read lock, and would wait for itself");
        }
        confirm(hold.held);
        hold.entries.merge(mode, 1, Integer::sum);
        return hold.held;
    }

    private void require(final Attempt attempt) {
        if (attempt instanceof Locks.NotHeld refused) {
            throw new IllegalStateException("lock " + key + " cannot be granted: " + refused.explanation());
        }
    }

    /**
     * Leaves the lock once, and waits for its release if that was the last time.
     *
     * @throws LockLostException if it was lost; it has been left all the same
     * @throws IllegalMonitorStateException if this thread has not entered it
     */
    @Override
    public void unlock() {
        final Hold hold = own();
        hold.entries.compute(mode, (same, count) -> count == 1 ? null : count - 1);
        try {
            confirm(hold.held);
        } finally {
            if (hold.entries.isEmpty()) {
                holds.remove(holder());
                hold.held.release().toCompletableFuture().join();
            }
        }
    }

    /**
     * The fencing token of this thread.
     *
     * @throws LockLostException if the lock was lost
     * @throws IllegalMonitorStateException if this thread has not entered it
     */
    public Place token() {
        final Held held = own().held;
        confirm(held);
        return held.token();
    }

    /** Whether this thread has entered the lock, and so must unlock it, even if it is lost. */
    public boolean isHeldByCurrentThread() {
        final Hold hold = holds.get(holder());
        return hold != null && hold.entries.containsKey(mode);
    }

    /** Not supported. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock of the cluster has no conditions");
    }

    private Holder holder() {
        return new Holder(key, Thread.currentThread());
    }

    private Hold own() {
        if (!isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("this thread does not hold lock " + key);
        }
        return holds.get(holder());
    }

    /** A lease begins and ends without an event, so this looks again and again. */
    private static void confirm(final Held held) {
        final long endNs = System.nanoTime() + IN_DOUBT_MAX.toNanos();
        while (!held.isHeld()) {
            if (held.caller().grant() == 0 || System.nanoTime() - endNs > 0) {
                throw new LockLostException(held);
            }
            LockSupport.parkNanos(LOOK_INTERVAL.toNanos());
        }
    }
}
