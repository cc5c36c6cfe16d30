/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer.core;

import java.util.concurrent.TimeUnit;

/**
 * How many bytes may be on their way from one source. Tokens and calls share the queues of the path with them, so the
 * window shrinks as soon as those queues fill, and not only when they overflow. For example, if 1 MiB takes 11 ms for a
 * round trip that has taken 10 ms, an eleventh of it waits somewhere, which is too much.
 *
 * <p>Source: Brakmo, O'Malley, Peterson: TCP Vegas; RFC 6298 for the timeout.
 */
final class Window {

    static final int BYTES_MIN = 16 * 1024;
    static final int BYTES_MAX = 4 * 1024 * 1024;

    /** A third of the smallest socket buffer that Linux grants by default. */
    private static final int QUEUED_BYTES_MAX = 64 * 1024;

    /** Or a quarter of the round trip, on a long path. */
    private static final long QUEUED_NS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

    /** A full queue delays every round trip. A busy host delays only some, and a smaller window would not help it. */
    private static final int DELAYED_TRIPS_MAX = 3;

    private static final long FIRST_ROUND_TRIP_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SLACK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long TIMEOUT_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final int DOUBLINGS_MAX = 7;

    private int bytes = 2 * BYTES_MIN;
    private boolean isStarting = true;
    private long baseNs = Long.MAX_VALUE;
    private long smoothedNs = FIRST_ROUND_TRIP_NS;
    private long deviationNs;
    private int doublings;
    private int delayedTrips;

    // Of the current round trip.
    private long begunNs;
    private long leastNs = Long.MAX_VALUE;
    private boolean hasLoss;
    private boolean wasFull;

    int bytes() {
        return bytes;
    }

    /** A request had to wait for room. */
    void onFull() {
        wasFull = true;
    }

    /** A request has been answered in full. */
    void onAnswered(final long sentNs, final long nowNs) {
        final long tookNs = nowNs - sentNs;
        if (baseNs == Long.MAX_VALUE) {
            smoothedNs = tookNs;
            deviationNs = tookNs / 2;
        }
        deviationNs += (Math.abs(tookNs - smoothedNs) - deviationNs) / 4;
        smoothedNs += (tookNs - smoothedNs) / 8;
        doublings = 0;
        baseNs = Math.min(baseNs, tookNs);
        leastNs = Math.min(leastNs, tookNs);
        if (sentNs >= begunNs) {
            resize();
            begunNs = nowNs + 1;
            leastNs = Long.MAX_VALUE;
            hasLoss = false;
            wasFull = false;
        }
    }

    private void resize() {
        final long queuedNs = leastNs - baseNs;
        final boolean isDelayed =
                queuedNs > Math.max(QUEUED_NS_MAX, baseNs / 4) || bytes * queuedNs > QUEUED_BYTES_MAX * leastNs;
        delayedTrips = isDelayed ? delayedTrips + 1 : 0;
        if (hasLoss || delayedTrips > DELAYED_TRIPS_MAX) {
            // With the smallest window, the delay is that of other traffic or of another route.
            baseNs = bytes == BYTES_MIN ? leastNs : baseNs;
            bytes = Math.max(BYTES_MIN, bytes - bytes / 4);
            isStarting = false;
        } else if (wasFull && !isDelayed) {
            bytes = Math.min(BYTES_MAX, bytes + bytes / (isStarting ? 2 : 4));
        }
    }

    /** A request is given up, although a later one was answered. */
    void onLoss() {
        hasLoss = true;
    }

    /** Requests are given up, and no later one was answered. */
    void onSilence() {
        bytes = Math.max(BYTES_MIN, bytes / 2);
        doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
    }

    /** How long a request may take. One that has been overtaken gets only the time that reordering explains. */
    long timeoutNs(final boolean isOvertaken) {
        final long usualNs = smoothedNs + 4 * deviationNs;
        return isOvertaken
                ? usualNs
                : Math.max(2 * usualNs, Math.min(TIMEOUT_NS_MAX, (usualNs + SLACK_NS) << doublings));
    }
}
