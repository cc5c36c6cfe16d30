/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.Deadlines;
import java.util.ArrayDeque;
import java.util.Deque;

/** The recent gaps in the pulses of one node, and how long it stays out of the ring because of them. */
final class Stalls {

    static final long WINDOW_NS = 10_000_000_000L;

    private static final long LIMIT_NS = WINDOW_NS / 5;

    /** One or two pauses are no habit, however long they are. */
    private static final long GAP_MAX_NS = LIMIT_NS / 3;

    private static final long HOLD_MAX_NS = 16 * WINDOW_NS;

    private record Gap(long endNs, long lengthNs) {}

    private final Deque<Gap> gaps = new ArrayDeque<>();
    private long missedNs;
    private long holdNs;
    private long bannedUntilNs;
    private boolean isBanned;

    void onGap(final long lengthNs, final long nowNs) {
        expire(nowNs);
        gaps.addLast(new Gap(nowNs, Math.min(lengthNs, GAP_MAX_NS)));
        missedNs += gaps.getLast().lengthNs;
    }

    boolean isStalling(final long nowNs) {
        expire(nowNs);
        return isBanned || missedNs >= LIMIT_NS;
    }

    /** When the oldest gap stops counting; {@code Deadlines.NONE} if there is none. */
    long nextExpiryNs() {
        return gaps.isEmpty() ? Deadlines.NONE : gaps.getFirst().endNs + WINDOW_NS;
    }

    private void expire(final long nowNs) {
        while (!gaps.isEmpty() && nowNs - gaps.getFirst().endNs >= WINDOW_NS) {
            missedNs -= gaps.removeFirst().lengthNs;
        }
    }

    /** The node is outside the ring. Returns for how long it is banned from now on; 0 if that has not changed. */
    long onAbsent(final long nowNs) {
        if (!isStalling(nowNs) || (isBanned && nowNs < bannedUntilNs)) {
            return 0;
        }
        if (isBanned) {
            isBanned = !gaps.isEmpty();
            bannedUntilNs = isBanned ? nowNs + WINDOW_NS : nowNs;
        } else {
            final boolean isForgiven = holdNs == 0 || nowNs - bannedUntilNs > HOLD_MAX_NS;
            holdNs = isForgiven ? WINDOW_NS : Math.min(2 * holdNs, HOLD_MAX_NS);
            isBanned = true;
            bannedUntilNs = nowNs + holdNs;
        }
        return bannedUntilNs - nowNs;
    }

    /** Ends a ban. */
    void pardon() {
        if (isBanned) {
            isBanned = false;
            gaps.clear();
            missedNs = 0;
        }
    }
}
