/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.replicated.engine.core.Starts;
import io.totemic.replicated.engine.core.Timed;

/**
 * The replicated state of a work queue. {@link Transition} has its rules.
 *
 * @param sequence grows with everything that needs an order within one command
 * @param limitBytes the limit that the last new job has carried
 * @param starts only paces the ticks of this node, and is not stored
 */
public record QueueState(
        JobTable jobs,
        ConsumerTable consumers,
        ClockReports clocks,
        long sequence,
        long limitBytes,
        long tick,
        Starts starts)
        implements Timed {

    public static final QueueState EMPTY =
            new QueueState(JobTable.EMPTY, ConsumerTable.EMPTY, ClockReports.NONE, 0, 0, 0, Starts.NONE);

    private static final long CONSUMER_BYTES = 256;
    private static final long CLAIM_BYTES = 112;

    @Override
    public boolean isTimed() {
        return !jobs.in(Phase.DELAYED).isEmpty() || !jobs.in(Phase.CLAIMED).isEmpty();
    }

    public boolean needsWallClock() {
        return !jobs.in(Phase.TIMED).isEmpty() || !jobs.in(Phase.STARTING).isEmpty();
    }

    /** The memory of consumers and their claims, which the limit of the queue does not count. */
    public long consumerBytes() {
        return CONSUMER_BYTES * consumers.byId().size()
                + CLAIM_BYTES * jobs.in(Phase.CLAIMED).size();
    }
}
