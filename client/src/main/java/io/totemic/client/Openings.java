/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import java.util.concurrent.TimeUnit;

/**
 * Spaces out the new connections of one client to one node. A handshake costs the node as much as hundreds of calls,
 * and all clients of a failed node want several at once. A call that waits here usually gets the connection of another.
 * Safe from any thread.
 */
final class Openings {

    private static final long APART_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final int PAUSE_PER_HANDSHAKE = 4;

    private long nextNs;

    Openings(final long nowNs) {
        nextNs = nowNs;
    }

    /** Whether the caller may open a connection now. */
    synchronized boolean tryToBegin(final long nowNs) {
        if (nowNs - nextNs < 0) {
            return false;
        }
        nextNs = nowNs + APART_MAX_NS;
        return true;
    }

    /** A slow handshake is a sign of a busy node, which then gets more time for its other clients. */
    synchronized void onEnded(final long beganNs, final long nowNs) {
        nextNs = nowNs + Math.min(APART_MAX_NS, PAUSE_PER_HANDSHAKE * (nowNs - beganNs));
    }
}
