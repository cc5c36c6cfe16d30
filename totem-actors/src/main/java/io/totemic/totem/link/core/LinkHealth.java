/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import io.totemic.config.LinkConfig;
import java.util.concurrent.TimeUnit;

/**
 * Judges one link to one peer by the answers to its pings, so a link that works one way is down. Missing answers are
 * counted, not timed: a pause of this node makes no link doubtful.
 */
public final class LinkHealth {
    /** No ping is due. */
    public static final long NO_PING = 0;

    private static final long PING_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STANDBY_PING_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int MISSES_FOR_DOUBT = 2;
    private static final long FIRST_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LONGEST_BACKOFF_NS = TimeUnit.SECONDS.toNanos(16);
    private static final int REMEMBERED_PINGS = 64;

    private enum State {
        UP,
        DOUBTFUL,
        DOWN
    }

    private final long[] sentNs = new long[REMEMBERED_PINGS];
    private final LinkLapses lapses = new LinkLapses();
    private LinkConfig config;
    private State state = State.DOWN;
    private long lastPing;
    private long lastAnswered;
    private long misses;
    private long roundTripNs;
    private boolean isAnswering;
    private long answeringSinceNs;
    private long silentNs;
    private long upSinceNs;
    private long backoffNs;
    private boolean wasUp;
    private boolean isResting;
    private boolean isExcused;

    /** A link that is down until its first answer. */
    LinkHealth(final LinkConfig config) {
        this.config = config;
    }

    void change(final LinkConfig newConfig) {
        config = newConfig;
    }

    /** Whether the link can be relied on. One that is neither up nor down is doubtful. */
    public boolean isUp() {
        return state == State.UP;
    }

    /** Whether the link has been silent for the timeout, and has not recovered since. */
    public boolean isDown() {
        return state == State.DOWN;
    }

    /** Whether the link has recently lost pings again and again, each time too briefly to be down. */
    public boolean isUnsteady(final long nowNs) {
        return lapses.isUnsteady(nowNs);
    }

    /** Whether no ping has been answered yet, and the first ones may still be. */
    public boolean isUntried() {
        return !wasUp && silentNs < nanos(config.pingTimeoutMs());
    }

    boolean isAnswering() {
        return isAnswering;
    }

    /** Whether the link is up, and no ping had to be repeated. */
    boolean isCalm() {
        return isUp() && misses <= 1;
    }

    /**
     * The number of the ping to send now, from 1 on, or {@link #NO_PING}.
     *
     * @param isStandby whether another link carries the frames and shows no sign of failing
     */
    long ping(final long nowNs, final boolean isStandby) {
        final long sinceNs = nowNs - sentNs[slot(lastPing)];
        final boolean wasResting = isResting;
        isResting = isStandby && isUp() && misses == 0;
        if (lastPing > 0 && sinceNs < intervalNs()) {
            return NO_PING;
        }
        if (wasResting && !isStandby && sinceNs >= PING_NS) {
            // The link may be needed in a moment, and may have died since its last ping: one missing answer is enough.
            misses++;
        }
        isResting = false;
        silentNs += lastPing == 0 ? 0 : Math.min(nowNs - sentNs[slot(lastPing)], 2 * PING_NS);
        if (misses >= MISSES_FOR_DOUBT && silentNs >= 2 * RETRY_NS) {
            doubt(nowNs);
            if (silentNs >= nanos(config.pingTimeoutMs())) {
                state = State.DOWN;
            }
        }
        misses++;
        lastPing++;
        sentNs[slot(lastPing)] = nowNs;
        return lastPing;
    }

    private long intervalNs() {
        if (isResting) {
            return Math.min(STANDBY_PING_NS, nanos(config.pingIntervalMs()));
        }
        final long usualNs = Math.min(PING_NS, nanos(config.pingIntervalMs()));
        return isAnswering && misses > 0 ? Math.min(usualNs, Math.max(RETRY_NS, 2 * roundTripNs)) : usualNs;
    }

    /** Returns the round trip in ns; negative for an answer that is repeated, late or invented. */
    long onAnswer(final long ping, final long nowNs) {
        if (ping <= lastAnswered
                || ping > lastPing
                || lastPing - ping >= REMEMBERED_PINGS
                || nowNs - sentNs[slot(ping)] > nanos(config.pingTimeoutMs())) {
            return -1;
        }
        // A link that was down has been reported as that.
        if (ping > lastAnswered + 1 && !isDown() && !isExcused) {
            lapses.onGap(ping, !isUp(), nowNs);
        }
        isExcused = false;
        lastAnswered = ping;
        misses = 0;
        silentNs = 0;
        roundTripNs = nowNs - sentNs[slot(ping)];
        if (!isAnswering) {
            isAnswering = true;
            answeringSinceNs = nowNs;
        }
        final long answeringNs = nowNs - answeringSinceNs;
        if (isDown() && (!wasUp || answeringNs / nanos(config.pingIntervalMs()) + 1 >= config.pongCount())) {
            state = State.DOUBTFUL;
        }
        if (state == State.DOUBTFUL && answeringNs >= backoffNs) {
            state = State.UP;
            upSinceNs = nowNs;
            wasUp = true;
        }
        return roundTripNs;
    }

    /** Answers are missing, or a send has failed. Each relapse doubles the time for which the link must work again. */
    void doubt(final long nowNs) {
        isAnswering = false;
        if (isUp()) {
            state = State.DOUBTFUL;
            final boolean isRelapse = backoffNs > 0 && nowNs - upSinceNs < nanos(config.steadyMs());
            backoffNs = isRelapse ? Math.min(2 * backoffNs, LONGEST_BACKOFF_NS) : FIRST_BACKOFF_NS;
        }
    }

    /** The silence is the peer's, and is not held against the link. */
    void excuse() {
        backoffNs = 0;
        isExcused = true;
    }

    private static int slot(final long ping) {
        return (int) (ping % REMEMBERED_PINGS);
    }

    private static long nanos(final int millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
