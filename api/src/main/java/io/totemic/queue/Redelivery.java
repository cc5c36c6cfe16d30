/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.queue.data.RetryPolicy;
import java.time.Duration;

/** What happens to the jobs that a consumer does not acknowledge. Times are rounded up to whole seconds. */
public final class Redelivery {

    /** 30 s for a job, five attempts, and a back-off that doubles from 1 s to at most a minute. */
    public static final Redelivery DEFAULT = new Redelivery(RetryPolicy.DEFAULT);

    final RetryPolicy policy;

    private Redelivery(final RetryPolicy policy) {
        this.policy = policy;
    }

    /** A copy with another time after which a job is delivered again, although its handler still runs. */
    public Redelivery withAckWait(final Duration time) {
        return new Redelivery(new RetryPolicy(
                Seconds.of(time, "ackWait"), policy.maxAttempts(), policy.firstBackoff(), policy.maxBackoff()));
    }

    /** A copy with another number of attempts after which a job is dead. */
    public Redelivery withMaxAttempts(final int attempts) {
        return new Redelivery(new RetryPolicy(policy.ackWait(), attempts, policy.firstBackoff(), policy.maxBackoff()));
    }

    /** A copy with another pause after a handler has thrown. It doubles with each attempt, up to {@code max}. */
    public Redelivery withBackoff(final Duration first, final Duration max) {
        return new Redelivery(new RetryPolicy(
                policy.ackWait(),
                policy.maxAttempts(),
                Seconds.of(first, "the back-off"),
                Seconds.of(max, "the back-off")));
    }
}
