/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the clients of a node away a few at a time before the node leaves, while it still serves them. Each move
 * costs the next node handshakes, and hundreds at once would take longer than a lease lasts. Part of the actor.
 */
final class Dismissal {
    /** So many clients may move at once, so a node with no more than these does not wait at all. */
    static final int AT_ONCE_MAX = 32;

    /** While so many moves are under way, the other nodes are busy, and further clients wait. */
    static final int MOVING_MAX = 16;

    private static final Duration APART_MAX = Duration.ofMillis(80);

    /** The pace when time runs out, however many are moving. It is just enough for a node that is full. */
    private static final Duration APART_MIN = Duration.ofMillis(16);

    /** The last clients should have arrived before the ring changes, which keeps all nodes busy for a while. */
    private static final Duration LAST_MOVE = Duration.ofSeconds(1);

    final CompletableFuture<Void> over;
    private final boolean isCrowd;
    private final long allAskedNs;
    private long nextNs;

    Dismissal(final int clients, final CompletableFuture<Void> over, final long nowNs) {
        this.over = over;
        isCrowd = clients > AT_ONCE_MAX;
        allAskedNs = nowNs + Gateway.DISMISSED_WITHIN.minus(LAST_MOVE).toNanos();
        nextNs = nowNs;
    }

    /**
     * How many of the remaining clients must move now, while so many others are moving. Completes {@link #over} when
     * the node may leave.
     */
    long take(final int remaining, final long moving, final long nowNs) {
        if (!isCrowd || remaining == 0) {
            if (!isCrowd || nowNs - (moving == 0 ? nextNs : allAskedNs) >= LAST_MOVE.toNanos()) {
                over.complete(null);
            }
            return 0;
        }
        if (nowNs - nextNs < 0) {
            return 0;
        }
        final long timeForEachNs = (allAskedNs - nextNs) / remaining;
        final long apartNs = Math.max(APART_MIN.toNanos(), Math.min(APART_MAX.toNanos(), timeForEachNs));
        final long due = 1 + (nowNs - nextNs) / apartNs;
        nextNs += due * apartNs;
        // A node that has stood still must not make up for that all at once.
        final long room = timeForEachNs <= APART_MIN.toNanos() ? AT_ONCE_MAX : Math.max(0, MOVING_MAX - moving);
        return Math.min(Math.min(room, remaining), due);
    }
}
