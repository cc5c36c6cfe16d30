/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the clients of a node away a few at a time before the node leaves, while it still serves the others. Each move
 * costs the next node handshakes, and hundreds at once would take longer than a lease lasts. Part of the actor.
 */
final class Dismissal {
    /** So many clients may move at once, so a node with no more than these does not wait at all. */
    static final int AT_ONCE_MAX = 32;

    private static final Duration APART_MAX = Duration.ofMillis(80);

    /** The last clients should have arrived before the ring changes, which keeps all nodes busy for a while. */
    private static final Duration LAST_MOVE = Duration.ofSeconds(1);

    final CompletableFuture<Void> over;
    private final boolean isCrowd;
    private final long apartNs;
    private long nextNs;

    Dismissal(final int clients, final CompletableFuture<Void> over, final long nowNs) {
        this.over = over;
        isCrowd = clients > AT_ONCE_MAX;
        apartNs = Math.min(
                APART_MAX.toNanos(), Gateway.DISMISSED_WITHIN.minus(LAST_MOVE).toNanos() / Math.max(1, clients));
        nextNs = nowNs;
    }

    /** How many of the remaining clients must move now. Completes {@link #over} when the node may leave. */
    int take(final int remaining, final long nowNs) {
        if (!isCrowd || remaining == 0) {
            if (!isCrowd || nowNs - nextNs >= LAST_MOVE.toNanos()) {
                over.complete(null);
            }
            return 0;
        }
        final long due = nowNs - nextNs < 0 ? 0 : 1 + (nowNs - nextNs) / apartNs;
        nextNs += due * apartNs;
        // A node that has stood still must not make up for that all at once.
        return (int) Math.min(Math.min(AT_ONCE_MAX, remaining), due);
    }
}
