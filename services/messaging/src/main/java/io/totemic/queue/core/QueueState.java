/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.engine.core.Starts;
import io.totemic.replicated.engine.core.Timed;

/**
 * The replicated state of a work queue. {@link Transition} has its rules.
 *
 * @param sequence grows with everything that needs an order within one command
 * @param limitBytes the limit that the last new job has carried
 * @param tally null while the queue follows the first edition of the rules
 * @param outage null unless the queue follows the third edition
 * @param starts only paces the ticks of this node, and is not stored
 */
public record QueueState(
        JobTable jobs,
        ConsumerTable consumers,
        ClockReports clocks,
        long sequence,
        long limitBytes,
        long tick,
        Tally tally,
        Outage outage,
        Starts starts,
        Notices notices)
        implements Timed {

    public static final QueueState EMPTY = new QueueState(
            JobTable.EMPTY, ConsumerTable.EMPTY, ClockReports.NONE, 0, 0, 0, null, null, Starts.NONE, Notices.NONE);

    private static final long CLAIM_BYTES = 112;

    public boolean isSecondEdition() {
        return tally != null;
    }

    public boolean isThirdEdition() {
        return outage != null;
    }

    public boolean isInOutage() {
        return isThirdEdition() && outage.isOn();
    }

    /** A claim without a limit needs no ticks. */
    @Override
    public boolean isTimed() {
        return !jobs.in(Phase.DELAYED).isEmpty()
                || jobs.firstUpTo(Phase.CLAIMED, tick + RetryPolicy.UNLIMITED / 2) != null
                || !jobs.in(Phase.ORPHANED).isEmpty()
                || !jobs.in(Phase.FOLLOWING).isEmpty()
                || !jobs.in(Phase.HELD_BACK).isEmpty()
                || consumers.isAnyRestingAt(tick);
    }

    @Override
    public long nextEnd() {
        if (!jobs.in(Phase.FOLLOWING).isEmpty()
                || !jobs.in(Phase.HELD_BACK).stream().allMatch(job -> Suspensions.isSuspended(this, job))
                || consumers.isAnyRestingAt(tick)) {
            return tick + 1;
        }
        return Math.min(firstRankIn(Phase.DELAYED), Math.min(firstRankIn(Phase.CLAIMED), firstRankIn(Phase.ORPHANED)));
    }

    private long firstRankIn(final Phase phase) {
        return jobs.in(phase).isEmpty()
                ? Long.MAX_VALUE
                : jobs.in(phase).first().rank();
    }

    public boolean needsWallClock() {
        return jobs.needsWallClock();
    }

    /** The memory of consumers and their claims, which the limit of the queue does not count. */
    public long consumerBytes() {
        return consumers.bytes() + CLAIM_BYTES * jobs.in(Phase.CLAIMED).size();
    }

    public QueueState with(final JobTable otherJobs, final ConsumerTable otherConsumers) {
        return new QueueState(
                otherJobs, otherConsumers, clocks, sequence, limitBytes, tick, tally, outage, starts, notices);
    }
}
