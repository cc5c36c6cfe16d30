/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.loop;

import io.totemic.config.IdleStrategy;

/**
 * Decides how long the loop waits after a turn. Uses neither a clock nor a thread, so tests control it by arguments
 * alone.
 *
 * <p>Called only by the loop.
 */
final class LoopIdle {

    /** Result of {@link #nextWaitNs}: continue at once. */
    static final long SPIN = 0;

    /** Result of {@link #nextWaitNs}: yield the core once. */
    static final long YIELD = -1;

    /**
     * Result of {@link #nextWaitNs}: sleep until a frame arrives, or park for {@link #nextParkNs()} if the link cannot
     * sleep.
     */
    static final long SLEEP = -2;

    /** A yield that lasts so long has gone to a thread that keeps its core for a whole time slice. */
    private static final long COSTLY_YIELD_NS = 500_000L;

    /** After a costly yield, the loop does without for so many times as long. */
    private static final int REST_FACTOR = 200;

    private static final long REST_MAX_NS = 2_000_000_000L;

    private RingLoopSettings settings;
    private long activeUntilNs;
    private long dataUntilNs;
    private long parkNs;
    private long noYieldsUntilNs;
    private int emptyTurns;

    LoopIdle(final RingLoopSettings settings) {
        this.settings = settings;
        this.parkNs = settings.minParkNs();
    }

    void choose(final IdleStrategy choice) {
        settings = settings.withIdle(choice);
    }

    /** A turn has ended that moved data frames. */
    void onData(final long nowNs) {
        startOver();
        dataUntilNs = nowNs + settings.activeAfterDataNs();
        activeUntilNs = Math.max(activeUntilNs, dataUntilNs);
    }

    /** A turn has ended that received tokens or control frames, or ran tasks or alarms. */
    void onOther(final long nowNs) {
        startOver();
        activeUntilNs = Math.max(activeUntilNs, nowNs + settings.activeAfterOtherNs());
    }

    /** A yield that began at {@code beganNs} has ended. */
    void onYielded(final long beganNs, final long nowNs) {
        if (nowNs - beganNs >= COSTLY_YIELD_NS) {
            noYieldsUntilNs = nowNs + Math.min(REST_MAX_NS, REST_FACTOR * (nowNs - beganNs));
        }
    }

    /**
     * What to do after a turn: {@link #SPIN}, {@link #YIELD}, {@link #SLEEP}, or park for the returned time in ns. Work
     * other than frames and tasks is the driver's heartbeats: the loop continues at once, but its waits do not become
     * shorter again.
     */
    long nextWaitNs(final boolean foundWork, final long nowNs) {
        if (foundWork) {
            return SPIN;
        }
        final boolean isActive = nowNs < activeUntilNs;
        return switch (settings.idle()) {
            case BUSY_SPIN -> SPIN;
            case WAITING -> waiting(nowNs);
            case BACKOFF -> backoff();
            case PARKING -> isActive ? settings.minParkNs() : SLEEP;
            case YIELDING -> isActive ? YIELD : SLEEP;
        };
    }

    private void startOver() {
        emptyTurns = 0;
        parkNs = settings.minParkNs();
    }

    private long waiting(final long nowNs) {
        // On a busy host, Linux charges a thread that yields for the rest of its time slice. A loop that yielded after
        // each pulse would therefore wait for its turn like one that never sleeps.
        if (nowNs >= dataUntilNs || nowNs < noYieldsUntilNs || emptyTurns >= settings.yieldsPerBackoff()) {
            return SLEEP;
        }
        emptyTurns++;
        return YIELD;
    }

    private long backoff() {
        final int turns = emptyTurns;
        if (turns < settings.spinsPerBackoff() + settings.yieldsPerBackoff()) {
            emptyTurns = turns + 1;
            return turns < settings.spinsPerBackoff() ? SPIN : YIELD;
        }
        return parkNs < settings.maxParkNs() ? nextParkNs() : SLEEP;
    }

    /** How long to park, in ns: longer each time until there is work again. */
    long nextParkNs() {
        final long answer = parkNs;
        parkNs = Math.min(parkNs * 2, settings.maxParkNs());
        return answer;
    }
}
