/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.async.HeldLocks;
import io.totemic.async.LockScope;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells the maps, queues and topics of a node what has become of the locks of one table, so that they send no write
 * after its lock may have passed on. Part of the actor of that table, but its answers do not depend on that actor.
 */
final class GuardedWrites {
    /** A table that does not serve must not hold up the writes of its node for ever. */
    private static final Duration DOUBT_MAX = Duration.ofSeconds(5);

    private static final long NO_DOUBT = Long.MIN_VALUE;

    /** The time in which this node holds some lock of the table without a break. */
    private final class Term implements LockScope.Holding {
        /** Null while the term lasts. */
        private final AtomicReference<LockScope.Standing> outcome = new AtomicReference<>();

        private volatile long doubtedSinceNs = NO_DOUBT;

        @Override
        public LockScope.Standing standing() {
            // The table ends a term before it confirms its remaining locks on a later ring, so this is read first.
            final boolean isConfirmed = isInForce.getAsBoolean();
            if (outcome.get() == null && !isConfirmed && isDoubtedTooLong()) {
                end(LockScope.Standing.LOST);
            }
            final LockScope.Standing ended = outcome.get();
            if (ended != null) {
                return ended;
            }
            return isConfirmed ? LockScope.Standing.SAFE : LockScope.Standing.IN_DOUBT;
        }

        private boolean isDoubtedTooLong() {
            final long nowNs = clock.getAsLong();
            final long sinceNs = doubtedSinceNs;
            if (sinceNs == NO_DOUBT) {
                doubtedSinceNs = nowNs;
            }
            return sinceNs != NO_DOUBT && nowNs - sinceNs > DOUBT_MAX.toNanos();
        }

        private void end(final LockScope.Standing how) {
            outcome.compareAndSet(null, how);
            ofNode.remove(this);
        }

        private boolean isOver() {
            return outcome.get() != null;
        }
    }

    private final HeldLocks ofNode;
    private final LongSupplier clock;
    private final Set<Long> granted = new HashSet<>();

    /** Those of them that have not been granted again since the table was last suspended. */
    private final Set<Long> suspended = new HashSet<>();

    private volatile BooleanSupplier isInForce = () -> false;

    /** Null before the first grant. */
    private Term term;

    private boolean isClosing;
    private boolean isLeaving;

    GuardedWrites(final HeldLocks ofNode, final LongSupplier clock) {
        this.ofNode = ofNode;
        this.clock = clock;
    }

    /** This request is granted, and its owner is about to be told. */
    void onGranted(final long number) {
        granted.add(number);
        suspended.remove(number);
        beginTerm();
    }

    private void beginTerm() {
        if (!granted.isEmpty() && (term == null || term.isOver())) {
            term = new Term();
            ofNode.add(term);
        }
    }

    /** Others may be granted the locks. A holder that releases its lock now cannot know whether it still had it. */
    void onSuspended() {
        suspended.addAll(granted);
        isInForce = () -> false;
    }

    /** The table has reported all losses, and the other locks are held for as long as this condition holds. */
    void onConfirmed(final BooleanSupplier condition) {
        if (!suspended.isEmpty()) {
            return;
        }
        isInForce = condition;
        beginTerm();
        if (term != null) {
            term.doubtedSinceNs = NO_DOUBT;
        }
    }

    /** The table takes the locks from their holders in an orderly way. */
    void onClosing() {
        isClosing = true;
    }

    /** The node leaves, so its locks pass on although their holders may have open writes. */
    void onLeaving() {
        isLeaving = true;
        onClosing();
    }

    /** The release of this request is about to be sent. A successor may begin before this node hears the answer. */
    void onReleasing(final long number) {
        if (isLeaving) {
            onOver(number, false);
        }
    }

    /** This request is over, by a release or by a loss. */
    void onOver(final long number, final boolean isLost) {
        if (!granted.remove(number)) {
            return;
        }
        if (suspended.remove(number) || (isLost && !isClosing)) {
            term.end(LockScope.Standing.LOST);
            beginTerm();
        } else if (isLeaving) {
            term.end(LockScope.Standing.PASSING_ON);
            beginTerm();
        } else if (granted.isEmpty()) {
            term.end(LockScope.Standing.SAFE);
        }
    }

    /** The table has ended, and with it all locks that remain. */
    void close() {
        new TreeSet<>(granted).forEach(number -> onOver(number, true));
    }
}
