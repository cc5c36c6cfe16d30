/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.queue.data.RetryPolicy;
import java.time.Duration;

/** What happens to the jobs that a consumer does not acknowledge. Times are rounded up to whole seconds. */
public final class Redelivery {

    /**
     * A handler may take as long as it needs. A job that fails is tried again for a day, with a back-off that doubles
     * from 1 s to ten minutes, and a run of a repeated job at least until the next one is due. A job is dead sooner if
     * five processes were lost while they had it.
     */
    public static final Redelivery DEFAULT = new Redelivery(RetryPolicy.DEFAULT, false);

    /** The same as {@link #DEFAULT}. */
    public static final Redelivery RENEWING = DEFAULT;

    final RetryPolicy policy;
    private final boolean namesBackoff;

    private Redelivery(final RetryPolicy policy, final boolean namesBackoff) {
        this.policy = policy;
        this.namesBackoff = namesBackoff;
    }

    /** A copy with a time after which a job is delivered again, although its handler still runs. */
    public Redelivery withAckWait(final Duration time) {
        return withAckWait(Seconds.of(time, "ackWait"));
    }

    /**
     * A copy under which a claim stands for as long as its handler runs. What keeps the node in the ring, or the
     * session of the client alive, renews the claim too, so the job of a lost process still passes on.
     */
    public Redelivery withRenewal() {
        return withAckWait(RetryPolicy.UNLIMITED);
    }

    /** The same up to a limit, after which the handler is taken for hung, and the job is delivered again. */
    public Redelivery withRenewal(final Duration limit) {
        return withAckWait(Seconds.of(limit, "the limit"));
    }

    private Redelivery withAckWait(final int seconds) {
        final var basic = new RetryPolicy(seconds, policy.maxAttempts(), policy.firstBackoff(), policy.maxBackoff());
        return of(basic, policy.pauseAfterLoss(), policy.keepDead(), policy.retryFor());
    }

    /**
     * A copy with a number of attempts after which a job is dead. It replaces {@link #withRetriesFor}. Without
     * {@link #withBackoff}, the back-off is then at most a minute.
     */
    public Redelivery withMaxAttempts(final int attempts) {
        return withLimit(attempts, null);
    }

    /**
     * A copy under which a job is tried again for this time after its first attempt has begun. A job that fails later
     * than that is dead, even during an outage. It replaces {@link #withMaxAttempts}. Without {@link #withBackoff}, the
     * back-off is then at most a minute.
     */
    public Redelivery withRetriesFor(final Duration time) {
        return withLimit(policy.maxAttempts(), Seconds.of(time, "the time for retries"));
    }

    private Redelivery withLimit(final int attempts, final Integer retryFor) {
        final int maxBackoff = namesBackoff ? policy.maxBackoff() : RetryPolicy.SHORT_BACKOFF;
        final var basic = new RetryPolicy(policy.ackWait(), attempts, policy.firstBackoff(), maxBackoff);
        return of(basic, policy.pauseAfterLoss(), policy.keepDead(), retryFor);
    }

    /** A copy with another pause after a handler has thrown. It doubles with each attempt, up to {@code max}. */
    public Redelivery withBackoff(final Duration first, final Duration max) {
        final var basic = new RetryPolicy(
                policy.ackWait(),
                policy.maxAttempts(),
                Seconds.of(first, "the back-off"),
                Seconds.of(max, "the back-off"));
        return new Redelivery(policyOf(basic, policy.pauseAfterLoss(), policy.keepDead(), policy.retryFor()), true);
    }

    /**
     * A copy with another time than a minute for which the jobs of a lost node wait, unless that node consumes again
     * before. One of them may have ended the node, and would end the next one too.
     */
    public Redelivery withPauseAfterLoss(final Duration time) {
        return of(policy, Seconds.of(time, "the pause"), policy.keepDead(), policy.retryFor());
    }

    /** A copy under which a job that dies with this consumer is removed after this time. By default it stays. */
    public Redelivery withDeadJobsKeptFor(final Duration time) {
        return of(policy, policy.pauseAfterLoss(), Seconds.of(time, "the time"), policy.retryFor());
    }

    private Redelivery of(
            final RetryPolicy basic, final Integer pauseAfterLoss, final Integer keepDead, final Integer retryFor) {
        return new Redelivery(policyOf(basic, pauseAfterLoss, keepDead, retryFor), namesBackoff);
    }

    private static RetryPolicy policyOf(
            final RetryPolicy basic, final Integer pauseAfterLoss, final Integer keepDead, final Integer retryFor) {
        return new RetryPolicy(
                basic.ackWait(),
                basic.maxAttempts(),
                basic.firstBackoff(),
                basic.maxBackoff(),
                pauseAfterLoss,
                keepDead,
                retryFor);
    }
}
