/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.async.Deadline;
import io.totemic.async.LockScope;
import io.totemic.async.Onlooker;
import io.totemic.async.OpenTerm;
import io.totemic.async.OpenTerms;
import io.totemic.async.Stay;
import io.totemic.async.ThreadStays;
import io.totemic.lock.LockTable.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * What a thread was granted, and how often it has entered each side of the lock. Used only by that thread,
 * except as a {@link Stay}.
 */
final class Hold implements Stay {

    /** The longest wait for the cluster to say what has become of a grant. */
    static final Duration IN_DOUBT_MAX = Duration.ofSeconds(30);

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(2);

    /** What is known of the grant. */
    enum Standing {
        HELD,
        /** The ring is changing. */
        IN_DOUBT,
        LOST
    }

    private final LockGrant held;
    private final ThreadLocks locks;
    private final String key;
    private final Thread thread = Thread.currentThread();
    private final Map<Mode, Integer> entries = new EnumMap<>(Mode.class);

    /** An earlier grant that was given up, and that the thread has not left; null if there is none. */
    private Hold outer;

    private volatile boolean isLeftInOrder;

    Hold(final LockGrant held, final ThreadLocks locks, final String key, final Mode mode, final Hold givenUpOrNull) {
        this.held = held;
        this.locks = locks;
        this.key = key;
        enter(mode);
        outer = givenUpOrNull;
        if (outer != null && outer.outer != null) {
            // A thread that never leaves its lost locks must not collect them.
            outer.outer.entries.forEach((side, count) -> outer.entries.merge(side, count, Math::addExact));
            outer.outer = null;
        }
    }

    /** The innermost grant under which the thread has entered this side; null if there is none. */
    Hold of(final Mode mode) {
        if (count(mode) > 0) {
            return this;
        }
        return outer == null ? null : outer.of(mode);
    }

    /** The innermost grant that the thread has not left; null if there is none. */
    Hold remaining() {
        if (outer != null && outer.isLeft()) {
            outer = null;
        }
        return isLeft() ? outer : this;
    }

    /** The locks that this thread has entered, in all tables. A callback does not hold those that it inherits. */
    static List<Onlooker.Entered> ofThread() {
        final List<Onlooker.Entered> all = new ArrayList<>();
        for (final Stay stay : ThreadStays.current()) {
            if (stay instanceof Hold hold && hold.thread.equals(Thread.currentThread()) && !hold.isLeft()) {
                final var side = hold.locks.sideOf(hold.key, hold.count(Mode.EXCLUSIVE) == 0);
                all.add(new Onlooker.Entered(side, hold.held::isHeld));
            }
        }
        return all;
    }

    LockGrant held() {
        return held;
    }

    int count(final Mode mode) {
        return entries.getOrDefault(mode, 0);
    }

    void enter(final Mode mode) {
        entries.merge(mode, 1, Math::addExact);
        onTold(true);
    }

    void leave(final Mode mode) {
        entries.compute(mode, (same, count) -> count == 1 ? null : count - 1);
    }

    boolean isLeft() {
        return entries.isEmpty();
    }

    /** The thread writes nothing after a loss of which it has not been told. */
    void onTold(final boolean isHeld) {
        held.term().setOwner(isHeld ? Thread.currentThread() : null);
        if (isHeld) {
            ThreadStays.enter(this);
        } else {
            ThreadStays.leave(this);
        }
    }

    @Override
    public boolean guards(final OpenTerms terms) {
        return held.term().isOf(terms);
    }

    @Override
    public boolean binds() {
        return !isLeftInOrder;
    }

    @Override
    public Optional<String> refusal() {
        return held.isHeld() || isLeftInOrder || (held.isInDoubt() && !isGivenUp())
                ? Optional.empty()
                : Optional.of("this thread has lost lock " + held.key() + ": unlock it, and begin its work anew");
    }

    @Override
    public boolean isIn(final OpenTerm term) {
        return term.equals(held.term());
    }

    @Override
    public boolean isOfLock() {
        return true;
    }

    @Override
    public LockScope.Standing standing() {
        return held.term().standing();
    }

    /** Whether the lock was released although the thread has not left it, because the thread was told of a loss. */
    boolean isGivenUp() {
        return held.isReleased();
    }

    /** Waits until the doubt is over, the time is over, or the thread is interrupted. */
    Standing await(final Deadline deadline) {
        // A lease begins and ends without an event, so this looks again and again.
        while (!held.isHeld()) {
            if (!held.isInDoubt() || isGivenUp()) {
                return Standing.LOST;
            }
            if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
                return Standing.IN_DOUBT;
            }
            LockSupport.parkNanos(LOOK_INTERVAL.toNanos());
        }
        return Standing.HELD;
    }

    /** The same, but an interrupt does not end the wait. The thread is still interrupted afterwards. */
    Standing awaitUninterruptibly(final Deadline deadline) {
        boolean isInterrupted = false;
        Standing standing;
        do {
            isInterrupted |= Thread.interrupted();
            standing = await(deadline);
        } while (standing == Standing.IN_DOUBT && !deadline.isOver());
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return standing;
    }

    /** Whether the lock is held, which the thread is then told. A doubt that does not end counts as a loss. */
    boolean isConfirmed() {
        final boolean isHeld = held.isHeld() || awaitUninterruptibly(Deadline.after(IN_DOUBT_MAX)) == Standing.HELD;
        onTold(isHeld);
        return isHeld;
    }

    /** Releases the lock. Unless it is free at once, waits until the cluster has taken note of that, or cannot. */
    void release(final boolean wasHeld) {
        final boolean isFreeAtOnce = wasHeld && held.prepareRelease();
        isLeftInOrder = wasHeld;
        onTold(false);
        held.release();
        if (!isFreeAtOnce) {
            Deadline.after(IN_DOUBT_MAX).awaitUninterruptibly(held.whenOver());
        }
    }

    /** Shares the lock from now on, and waits in the same way. */
    void downgrade() {
        Deadline.after(IN_DOUBT_MAX).awaitUninterruptibly(held.downgrade());
    }
}
