/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

/** What happens to the jobs of a consumer that does not acknowledge them. Times are in ticks of one second. */
public record RetryPolicy(int ackWait, int maxAttempts, int firstBackoff, int maxBackoff) {

    public static final RetryPolicy DEFAULT = new RetryPolicy(30, 5, 1, 60);

    public RetryPolicy {
        if (ackWait < 1) {
            throw new IllegalArgumentException("ackWait is " + ackWait + " s, must be positive");
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("maxAttempts is " + maxAttempts + ", must be at least 1");
        }
        if (firstBackoff < 0 || maxBackoff < firstBackoff) {
            throw new IllegalArgumentException("the back-off is " + firstBackoff + " to " + maxBackoff
                    + " s, must begin at 0 or more and not shrink");
        }
    }

    public long backoffAfter(final int attempts) {
        return Math.min(maxBackoff, (long) firstBackoff << Math.min(attempts - 1, Integer.SIZE - 1));
    }
}
