/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

/**
 * Notices a replica that blocks during a round. Once it has reported its state, no other replica waits for it, so it
 * does not stand aside. If the queues then begin anew, its holders would never hear that they have lost their locks.
 *
 * <p>The holders are suspended within a time limit that is shorter than the default takeover delay of every member.
 * Not thread-safe.
 */
public final class RoundProbe {

    /** How many ticks the time limit has. */
    public static final int TICKS_PER_LIMIT = 4;

    /** A replica may block just after an answer, which is a tick before the next probe. */
    private static final int UNANSWERED_TICKS_MAX = TICKS_PER_LIMIT - 1;

    /** What to do after a tick. */
    public enum Step {
        PROBE,
        WAIT,
        SUSPEND
    }

    private boolean isProbing;
    private int unansweredTicks;

    /** A tick has passed while holders continue through a round. */
    public Step onTick() {
        if (isProbing) {
            unansweredTicks++;
            return unansweredTicks < UNANSWERED_TICKS_MAX ? Step.WAIT : Step.SUSPEND;
        }
        isProbing = true;
        unansweredTicks = 0;
        return Step.PROBE;
    }

    /** The replica has handled all that it had received before the probe. */
    public void onAnswer() {
        isProbing = false;
    }
}
