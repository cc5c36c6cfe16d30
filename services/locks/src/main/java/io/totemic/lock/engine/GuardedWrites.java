/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.async.HeldLocks;
import io.totemic.async.LockScope;
import io.totemic.async.OpenWrites;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

    /** The locks of the table, for as long as this node holds one of them without a break. */
    private final class Locks implements LockScope.Holding {
        /** Null while they are held. */
        private final AtomicReference<LockScope.Standing> outcome = new AtomicReference<>();

        private volatile long doubtedSinceNs = NO_DOUBT;

        @Override
        public LockScope.Standing standing() {
            // The table reports a loss before it confirms its remaining locks on a later ring, so this is read first.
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
    private final Map<Long, HeldLocks.Term> granted = new TreeMap<>();

    /** Those of them that have not been granted again since the table was last suspended. */
    private final Set<Long> suspended = new HashSet<>();

    private volatile BooleanSupplier isInForce = () -> false;

    /** Null before the first grant. */
    private Locks held;

    GuardedWrites(final HeldLocks ofNode, final LongSupplier clock) {
        this.ofNode = ofNode;
        this.clock = clock;
    }

    /** This request is granted, and its owner is about to be told. */
    HeldLocks.Term onGranted(final long number) {
        final HeldLocks.Term term = granted.computeIfAbsent(number, absent -> ofNode.beginTerm());
        suspended.remove(number);
        guardWrites();
        return term;
    }

    private void guardWrites() {
        if (!granted.isEmpty() && (held == null || held.isOver())) {
            held = new Locks();
            ofNode.add(held);
        }
    }

    /** Others may be granted the locks. A holder that releases its lock now cannot know whether it still had it. */
    void onSuspended() {
        suspended.addAll(granted.keySet());
        isInForce = () -> false;
    }

    /** The table has reported all losses, and the other locks are held for as long as this condition holds. */
    void onConfirmed(final BooleanSupplier condition) {
        if (!suspended.isEmpty()) {
            return;
        }
        isInForce = condition;
        guardWrites();
        if (held != null) {
            held.doubtedSinceNs = NO_DOUBT;
        }
    }

    /** The writes that the release of this request must not overtake. */
    OpenWrites openUnder(final long number) {
        return granted.containsKey(number) ? granted.get(number).openWrites() : OpenWrites.NONE;
    }

    /** This request is over, by a release or by a loss. */
    void onOver(final long number, final boolean isLost) {
        if (granted.remove(number) == null) {
            return;
        }
        if (suspended.remove(number) || isLost) {
            held.end(LockScope.Standing.LOST);
            guardWrites();
        } else if (granted.isEmpty()) {
            held.end(LockScope.Standing.SAFE);
        }
    }

    /** The table has ended, and with it all locks that remain. */
    void close() {
        List.copyOf(granted.keySet()).forEach(number -> onOver(number, true));
    }
}
