/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

import java.util.Objects;

/**
 * What happens to the jobs of a consumer that does not acknowledge them. Times are in ticks of one second.
 *
 * @param pauseAfterLoss how long the jobs of a lost node wait for its return; null for a minute
 * @param keepDead after how long a dead job is removed; null if it stays
 * @param retryFor for how long after its first claim a job is tried again; null if only its attempts are limited
 */
public record RetryPolicy(
        int ackWait,
        int maxAttempts,
        int firstBackoff,
        int maxBackoff,
        Integer pauseAfterLoss,
        Integer keepDead,
        Integer retryFor) {

    /** An {@code ackWait} that never ends, so that a claim lasts as long as the node or the session that has it. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int PAUSE_AFTER_LOSS = 60;

    /**
     * The back-offs between these attempts fill a day. A time for retries would also run during an outage, and while no
     * consumer is there, and so would give up a whole backlog.
     */
    public static final RetryPolicy DEFAULT = new RetryPolicy(UNLIMITED, 154, 1, 600);

    /** The longest back-off of a consumer that limits its retries itself, and names no back-off. */
    public static final int SHORT_BACKOFF = 60;

    public RetryPolicy {
        if (ackWait < 1) {
            throw new IllegalArgumentException("ackWait is " + ackWait + " s, must be positive");
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("maxAttempts is " + maxAttempts + ", must be at least 1");
        }
        if ((pauseAfterLoss != null && pauseAfterLoss < 0) || (keepDead != null && keepDead < 0)) {
            throw new IllegalArgumentException("pauseAfterLoss and keepDead must not be negative");
        }
        if (retryFor != null && retryFor < 1) {
            throw new IllegalArgumentException("retryFor is " + retryFor + " s, must be positive");
        }
        if (firstBackoff < 0 || maxBackoff < firstBackoff) {
            throw new IllegalArgumentException("the back-off is " + firstBackoff + " to " + maxBackoff
                    + " s, must begin at 0 or more and not shrink");
        }
    }

    /** With the default pause after a loss, and dead jobs that stay. */
    public RetryPolicy(final int ackWait, final int maxAttempts, final int firstBackoff, final int maxBackoff) {
        this(ackWait, maxAttempts, firstBackoff, maxBackoff, null, null, null);
    }

    /** The part that the first edition of the rules knows. */
    public RetryPolicy basic() {
        return new RetryPolicy(ackWait, maxAttempts, firstBackoff, maxBackoff);
    }

    /** With null, the part that the second edition of the rules knows. */
    public RetryPolicy withRetryTime(final Integer seconds) {
        return new RetryPolicy(ackWait, maxAttempts, firstBackoff, maxBackoff, pauseAfterLoss, keepDead, seconds);
    }

    /** Whether the consumer has left it to the queue when to give a job up. */
    public boolean hasDefaultLimit() {
        return retryFor == null && maxAttempts == DEFAULT.maxAttempts;
    }

    /** Whether a job may have so many attempts. A time for retries takes the place of their number. */
    public boolean allows(final int attempts) {
        return retryFor != null || attempts <= maxAttempts;
    }

    public int ticksAfterLoss() {
        return Objects.requireNonNullElse(pauseAfterLoss, PAUSE_AFTER_LOSS);
    }

    public long backoffAfter(final int attempts) {
        return Math.min(maxBackoff, (long) firstBackoff << Math.min(attempts - 1, Integer.SIZE - 1));
    }
}
