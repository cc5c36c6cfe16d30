/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.async.LockScope;
import io.totemic.async.OpenTerm;
import io.totemic.async.OpenTerms;
import io.totemic.async.OpenWrites;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The terms of one table, and whether their locks are certain at this moment. Part of the actor of that table, but
 * {@link #standing} does not depend on that actor.
 */
final class GuardedWrites implements LockScope.Holding {

    /** A table that does not serve must not hold up writes for ever. */
    private static final Duration DOUBT_MAX = Duration.ofSeconds(5);

    private static final long NO_DOUBT = Long.MIN_VALUE;

    private final OpenTerms ofNode;
    private final LongSupplier clock;
    private final Map<Long, OpenTerm> granted = new TreeMap<>();

    /** Those of them that have not been granted again since the table was last suspended. */
    private final Set<Long> suspended = new HashSet<>();

    private volatile BooleanSupplier isInForce = () -> false;
    private volatile boolean hasTerms;
    private volatile long doubtedSinceNs = NO_DOUBT;

    GuardedWrites(final OpenTerms ofNode, final LongSupplier clock) {
        this.ofNode = ofNode;
        this.clock = clock;
    }

    @Override
    public LockScope.Standing standing() {
        if (!hasTerms || isInForce.getAsBoolean()) {
            return LockScope.Standing.SAFE;
        }
        final long nowNs = clock.getAsLong();
        final long sinceNs = doubtedSinceNs;
        if (sinceNs == NO_DOUBT) {
            doubtedSinceNs = nowNs;
        }
        return sinceNs != NO_DOUBT && nowNs - sinceNs > DOUBT_MAX.toNanos()
                ? LockScope.Standing.LOST
                : LockScope.Standing.IN_DOUBT;
    }

    /** This request is granted, and its owner is about to be told. */
    OpenTerm onGranted(final long number) {
        hasTerms = true;
        doubtedSinceNs = NO_DOUBT;
        final OpenTerm term = granted.computeIfAbsent(number, absent -> ofNode.begin(this, clock));
        suspended.remove(number);
        term.setSuspended(false);
        return term;
    }

    /** Others may be granted the locks. */
    void onSuspended() {
        isInForce = () -> false;
        suspended.addAll(granted.keySet());
        granted.values().forEach(term -> term.setSuspended(true));
    }

    /** The table has reported all losses, and the other locks are held for as long as this condition holds. */
    void onConfirmed(final BooleanSupplier condition) {
        if (suspended.isEmpty()) {
            isInForce = condition;
            doubtedSinceNs = NO_DOUBT;
        }
    }

    /** The writes that the release of this request must not overtake. */
    OpenWrites openUnder(final long number) {
        return granted.containsKey(number) ? granted.get(number).openWrites() : OpenWrites.NONE;
    }

    /** This request is over, by a release or by a loss. */
    void onOver(final long number, final boolean isLost) {
        final OpenTerm term = granted.remove(number);
        if (term != null) {
            suspended.remove(number);
            term.end(isLost);
            hasTerms = !granted.isEmpty();
        }
    }

    /** The table has ended, and with it all locks that remain. */
    void close() {
        List.copyOf(granted.keySet()).forEach(number -> onOver(number, true));
    }
}
