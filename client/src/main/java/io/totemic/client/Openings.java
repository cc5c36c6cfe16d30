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

    /** Until then a handshake is taken for slow, and a second one would only slow it down further. */
    private static final long HANGS_AFTER_NS = TimeUnit.SECONDS.toNanos(4);

    private static final int PAUSE_PER_HANDSHAKE = 4;

    /** With a pause after each miss, bad luck at a balancer could keep calls from their node for twenty seconds. */
    private static final int PAUSED_MISSES_MAX = 1;

    private long nextNs;
    private int misses;

    Openings(final long nowNs) {
        nextNs = nowNs;
    }

    /** Whether the caller may open a connection now. */
    synchronized boolean tryToBegin(final long nowNs) {
        if (nowNs - nextNs < 0) {
            return false;
        }
        nextNs = nowNs + HANGS_AFTER_NS;
        return true;
    }

    /** A slow handshake is a sign of a busy node, which then gets more time for its other clients. */
    synchronized void onEnded(final long beganNs, final long nowNs) {
        nextNs = nowNs + Math.min(APART_MAX_NS, PAUSE_PER_HANDSHAKE * (nowNs - beganNs));
    }

    /** A balancer has passed a connection to another node. */
    synchronized void onMissed(final long nowNs) {
        if (++misses > PAUSED_MISSES_MAX) {
            nextNs = nowNs;
        }
    }

    /** A client that has just begun needs a connection beside that of its heartbeats, and no other will become free. */
    synchronized void onSessionOpened(final long nowNs) {
        nextNs = nowNs;
    }

    /** A new connection has reached the node. */
    synchronized void onReached() {
        misses = 0;
    }
}
