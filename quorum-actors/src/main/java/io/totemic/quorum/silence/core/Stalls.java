/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.Deadlines;
import java.util.ArrayDeque;
import java.util.Deque;

/** The recent gaps in the pulses of one node. */
final class Stalls {

    private static final long WINDOW_NS = 10_000_000_000L;

    private static final long LIMIT_NS = WINDOW_NS / 5;

    /** One or two pauses are no habit, however long they are. */
    private static final long GAP_MAX_NS = LIMIT_NS / 3;

    private record Gap(long endNs, long lengthNs) {}

    private final Deque<Gap> gaps = new ArrayDeque<>();
    private long missedNs;

    void onGap(final long lengthNs, final long nowNs) {
        expire(nowNs);
        gaps.addLast(new Gap(nowNs, Math.min(lengthNs, GAP_MAX_NS)));
        missedNs += gaps.getLast().lengthNs;
    }

    boolean isStalling(final long nowNs) {
        expire(nowNs);
        return missedNs >= LIMIT_NS;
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

    /** The node has been admitted again. If it was stalling, it begins afresh. */
    void pardon(final long nowNs) {
        if (isStalling(nowNs)) {
            gaps.clear();
            missedNs = 0;
        }
    }
}
