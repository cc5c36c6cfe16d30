/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.engine.core.Demanding;
import java.util.List;

/** What the replicas of a queue apply in one order. */
public sealed interface QueueCommand {

    /**
     * Adds a job, unless its id is taken or the queue would exceed the limit.
     *
     * @param sentMs the sender's wall clock, on which nothing depends but what a handler is told
     */
    record Put(NewJob job, long limitBytes, int spareTicks, long sentMs) implements QueueCommand {}

    /** The same, but a dead job that has the id gives way. */
    record PutOverDead(Put put) implements QueueCommand, Demanding {
        @Override
        @MixedWith(Level.V0_6)
        public boolean isReadableAt(final Level level) {
            return level.replacesDeadJobs();
        }
    }

    record Cancel(String id) implements QueueCommand {}

    /** Makes a dead job ready. */
    record Retry(String id) implements QueueCommand {}

    /**
     * A consumer of the sender takes so many jobs at a time. The end of one that is leaving costs no attempt.
     *
     * @param seenSlots those in the state that the sender saw. Slots that lost claims have taken since then stay taken.
     * @param ended those of its {@linkplain Conduct#overdue overdue} jobs that it does not run any more
     */
    record Offer(long consumer, int slots, int seenSlots, boolean isLeaving, ConsumerTerms terms, List<String> ended)
            implements QueueCommand {}

    /** Removes a consumer of the sender, and takes its jobs back. */
    record Withdraw(long consumer) implements QueueCommand {}

    record Settle(List<Settlement> settlements) implements QueueCommand {}

    /** The claim lasts at least so long from now. */
    record Extend(JobClaim claim, int ticks) implements QueueCommand {}

    /** The sender's wall clock, and how many such reports are a majority. */
    record ReportClock(long nowMs, int majority) implements QueueCommand {}

    /** The next instants of repeated jobs. All replicas send them, and the first one counts. */
    record Plan(List<Occurrence> occurrences) implements QueueCommand {}

    record Tick(long number) implements QueueCommand {}

    record Settlement(JobClaim claim, JobEnd how) {}

    /** Counts only while the job is unplanned with this rank. */
    record Occurrence(String id, long rank, long atMs) {}
}
