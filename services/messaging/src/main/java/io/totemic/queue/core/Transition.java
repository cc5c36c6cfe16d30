/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Starts;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.pcollections.TreePMap;

/**
 * One step of a queue: a command or a change of the members, and then all that has become possible by it. Stored logs
 * are replayed by these rules, so a later build must not change what they do.
 *
 * <pre>
 * phase      event                                 next phase
 * (none)     put                                   READY, DELAYED, TIMED or STARTING
 * DELAYED    its tick                              READY
 * TIMED      a majority of clocks has passed it    READY; PARKED if it is repeated and there is no consumer
 * PARKED     a consumer comes                      TIMED
 * STARTING   the clocks have told the time         UNPLANNED
 * UNPLANNED  plan                                  TIMED
 * READY      a consumer has a free slot            CLAIMED
 * CLAIMED    done                                  (none); UNPLANNED if it is repeated
 * CLAIMED    returned, or its consumer has left    READY, and the attempt does not count
 * CLAIMED    failed                                DELAYED
 * CLAIMED    its tick, or its owner is lost        READY
 * CLAIMED    rejected, or its last attempt ends    DEAD; UNPLANNED and a dead copy if it is repeated
 * DEAD       retry                                 READY
 * any        cancel                                (none)
 * </pre>
 *
 * <p>Source: {@code docs/decisions/0113-work-queues.md}.
 */
public final class Transition {

    /** Bounds the time of one step. Jobs that remain due follow with the next commands, such as acknowledgements. */
    private static final int MOVES_MAX = 2_048;

    private final Place place;
    private JobTable jobs;
    private ConsumerTable consumers;
    private ClockReports clocks;
    private long sequence;
    private long limitBytes;
    private long tick;
    private Starts starts;

    public Transition(final QueueState state, final Place place) {
        this.place = place;
        jobs = state.jobs();
        consumers = state.consumers();
        clocks = state.clocks();
        sequence = state.sequence();
        limitBytes = state.limitBytes();
        tick = state.tick();
        starts = state.starts();
    }

    public QueueResult apply(final QueueCommand command, final GroupMember sender) {
        if (command instanceof QueueCommand.Put put) {
            return put(put);
        } else if (command instanceof QueueCommand.Settle settle) {
            final List<Boolean> each = new ArrayList<>();
            settle.settlements().forEach(settlement -> each.add(settle(settlement)));
            return new QueueResult.Accepted(each);
        } else if (command instanceof QueueCommand.Cancel cancel) {
            return QueueResult.of(cancel(jobs.byId().get(cancel.id())));
        } else if (command instanceof QueueCommand.Retry retry) {
            return QueueResult.of(retry(jobs.byId().get(retry.id())));
        } else if (command instanceof QueueCommand.Extend extend) {
            return QueueResult.of(extend(claimed(extend.claim()), extend.ticks()));
        } else if (command instanceof QueueCommand.Tick next) {
            return QueueResult.of(tick(next.number()));
        } else if (command instanceof QueueCommand.Offer offer) {
            offer(new ConsumerId(sender, offer.consumer()), offer);
        } else if (command instanceof QueueCommand.Withdraw withdraw) {
            remove(consumers.byId().get(new ConsumerId(sender, withdraw.consumer())), true);
        } else if (command instanceof QueueCommand.ReportClock report) {
            final var reading = new ClockReports.Reading(report.nowMs(), ++sequence);
            clocks = new ClockReports(clocks.byNode().plus(sender.node(), reading), report.majority());
        } else if (command instanceof QueueCommand.Plan plan) {
            plan.occurrences().forEach(this::plan);
        }
        return QueueResult.of(true);
    }

    /** Frees the jobs of all other replicas and guests, and has the clocks reported anew. */
    public void retain(final Set<GroupMember> stayed) {
        for (final StoredConsumer consumer : consumers.byId().values()) {
            if (!stayed.contains(consumer.id().replica())) {
                remove(consumer, consumer.isLeaving());
            }
        }
        clocks = ClockReports.NONE;
    }

    /** Frees the jobs of a guest whose session has ended. */
    public void release(final GroupMember guest, final boolean isPlanned) {
        consumers
                .byId()
                .subMap(new ConsumerId(guest, 0), new ConsumerId(guest, Long.MAX_VALUE))
                .values()
                .forEach(consumer ->
                        remove(consumer, isPlanned || consumer.isLeaving(), "its client has stopped answering"));
    }

    /** Hands out the jobs that are due, and returns the new state. */
    public QueueState finish() {
        forEachUpTo(Phase.CLAIMED, tick, job -> fail(job, release(job, true), "it was not acknowledged in time", 0));
        forEachUpTo(Phase.DELAYED, tick, this::makeReady);
        if (!consumers.byId().isEmpty()) {
            forEachUpTo(Phase.PARKED, Long.MAX_VALUE, this::unpark);
        }
        clocks.passedMs().ifPresent(passedMs -> forEachUpTo(Phase.TIMED, passedMs, job -> onPassed(job, passedMs)));
        startSchedules();
        dispatch();
        final boolean areClocksNeeded =
                !jobs.in(Phase.TIMED).isEmpty() || !jobs.in(Phase.STARTING).isEmpty();
        return new QueueState(
                jobs, consumers, areClocksNeeded ? clocks : ClockReports.NONE, sequence, limitBytes, tick, starts);
    }

    private void onPassed(final StoredJob job, final long passedMs) {
        if (job.repetition() == null) {
            makeReady(job);
        } else if (consumers.byId().isEmpty()) {
            jobs = jobs.with(job.in(Phase.PARKED, job.rank()));
        } else {
            makeReady(job.covering(job.dueMs(), passedMs));
        }
    }

    /** Only new reports cover all the occurrences that were missed. */
    private void unpark(final StoredJob job) {
        jobs = jobs.with(job.in(Phase.TIMED, job.rank()));
        clocks = ClockReports.NONE;
    }

    private void forEachUpTo(final Phase phase, final long rank, final Consumer<StoredJob> move) {
        for (int moves = 0; moves < MOVES_MAX && jobs.firstUpTo(phase, rank) != null; moves++) {
            move.accept(jobs.in(phase).first());
        }
    }

    private QueueResult put(final QueueCommand.Put put) {
        final NewJob wanted = put.job();
        final String id = wanted.id() == null ? NewJob.OWN + place : wanted.id();
        final StoredJob before = jobs.byId().get(id);
        final StoredJob job = before == null ? newJob(id, put) : redefined(before, wanted);
        if (job.equals(before)) {
            return QueueResult.of(false);
        }
        final JobTable next = jobs.with(job);
        if (next.bytes() > Math.max(jobs.bytes(), put.limitBytes())) {
            return new QueueResult.Full(next.bytes());
        }
        jobs = next;
        limitBytes = put.limitBytes();
        return new QueueResult.Added(place);
    }

    private StoredJob newJob(final String id, final QueueCommand.Put put) {
        final NewJob wanted = put.job();
        final long dueMs = wanted.atMs() == null ? put.sentMs() + 1_000L * wanted.delayS() : wanted.atMs();
        final var repetition = wanted.schedule() == null ? null : new StoredJob.Repetition(wanted.schedule(), 0);
        final StoredJob job = new StoredJob(
                id,
                wanted.value(),
                repetition == null ? Phase.READY : Phase.STARTING,
                ++sequence,
                dueMs,
                0,
                "",
                repetition,
                null);
        if (wanted.delayS() > 0) {
            return job.in(Phase.DELAYED, tickAfter(wanted.delayS(), put.spareTicks()));
        }
        return wanted.atMs() == null ? job : job.in(Phase.TIMED, dueMs);
    }

    /** Each instance of an application declares its schedules at its start, and a new release may change them. */
    private StoredJob redefined(final StoredJob job, final NewJob wanted) {
        if (job.repetition() == null || wanted.schedule() == null) {
            return job;
        }
        final StoredJob next = job.redefined(wanted.value(), wanted.schedule());
        final boolean isBetweenRuns =
                job.phase() == Phase.TIMED || job.phase() == Phase.PARKED || job.phase() == Phase.UNPLANNED;
        return isBetweenRuns && !next.repetition().equals(job.repetition())
                ? next.in(Phase.STARTING, ++sequence)
                : next;
    }

    /** The next tick may come at once, so it does not count. */
    private long tickAfter(final long seconds, final int spareTicks) {
        starts = starts.plus(tick + spareTicks);
        return tick + spareTicks + 1 + seconds;
    }

    /** For a time that no sender has timed. With its spare tick, it does not delay the ticks of others. */
    private long tickAfter(final long seconds) {
        return tickAfter(seconds, 1);
    }

    private boolean tick(final long number) {
        if (number != tick + 1) {
            return false;
        }
        tick = number;
        starts = starts.at(tick);
        return true;
    }

    private boolean cancel(final StoredJob job) {
        if (job == null) {
            return false;
        }
        if (job.phase() == Phase.CLAIMED) {
            release(job, true);
        }
        jobs = jobs.without(job);
        return true;
    }

    private boolean retry(final StoredJob job) {
        if (job == null || job.phase() != Phase.DEAD) {
            return false;
        }
        makeReady(job.withAttempts(0, ""));
        return true;
    }

    private void makeReady(final StoredJob job) {
        jobs = jobs.with(job.in(Phase.READY, ++sequence));
    }

    private void offer(final ConsumerId id, final QueueCommand.Offer offer) {
        final StoredConsumer before = consumers.byId().get(id);
        final int takenSince = before == null ? 0 : Math.max(0, offer.seenSlots() - before.slots());
        consumers = consumers.with(new StoredConsumer(
                id,
                Math.max(0, offer.slots() - takenSince),
                offer.isLeaving(),
                offer.policy(),
                before == null ? 0 : before.servedAt(),
                before == null ? TreePMap.empty() : before.claims()));
    }

    private void remove(final StoredConsumer consumer, final boolean isPlanned) {
        if (consumer != null) {
            remove(consumer, isPlanned, "node " + consumer.id().replica().node() + " was lost while it had the job");
        }
    }

    private void remove(final StoredConsumer consumer, final boolean isPlanned, final String error) {
        consumers = consumers.without(consumer.id());
        for (final String id : consumer.claims().keySet()) {
            if (isPlanned) {
                giveBack(jobs.byId().get(id));
            } else {
                RareBranch.JOB_OF_A_LOST_CONSUMER.reach();
                fail(jobs.byId().get(id), consumer.policy(), error, 0);
            }
        }
    }

    private void dispatch() {
        while (!consumers.free().isEmpty() && !jobs.in(Phase.READY).isEmpty()) {
            final StoredConsumer consumer = consumers.free().first();
            final StoredJob ready = jobs.in(Phase.READY).first();
            Invariants.check(
                    consumer.hasRoom() && !consumer.claims().containsKey(ready.id()),
                    "job %s cannot go to a consumer that is full, or has it already",
                    ready.id());
            final StoredJob claimed = ready.withAttempts(ready.attempts() + 1, ready.error())
                    .claimedBy(
                            new StoredJob.Holder(consumer.id(), place, ready.rank()),
                            tickAfter(consumer.policy().ackWait()));
            jobs = jobs.with(claimed);
            consumers = consumers.with(consumer.with(claimed.claim(), ++sequence));
        }
    }

    /** Null if the claim is over. */
    private StoredJob claimed(final JobClaim claim) {
        final StoredJob job = jobs.byId().get(claim.id());
        return job != null && job.phase() == Phase.CLAIMED && job.claim().equals(claim) ? job : null;
    }

    private boolean extend(final StoredJob job, final int ticks) {
        if (job != null) {
            jobs = jobs.with(job.claimedBy(job.holder(), Math.max(job.rank(), tickAfter(ticks))));
        }
        return job != null;
    }

    private boolean settle(final QueueCommand.Settlement settlement) {
        final StoredJob job = claimed(settlement.claim());
        if (job == null) {
            RareBranch.JOB_SETTLED_TOO_LATE.reach();
            return false;
        }
        final RetryPolicy policy = release(job, false);
        switch (settlement.ending()) {
            case DONE -> complete(job);
            case FAILED -> fail(job, policy, settlement.error(), policy.backoffAfter(job.attempts()));
            case REJECTED -> bury(withError(job, settlement.error()));
            case RETURNED -> giveBack(job);
        }
        return true;
    }

    /** Takes a job from its consumer, and returns the policy of that consumer. */
    private RetryPolicy release(final StoredJob job, final boolean mayStillRun) {
        final StoredConsumer consumer = consumers.byId().get(job.holder().consumer());
        Invariants.check(
                consumer != null && consumer.has(job.claim()), "job %s is claimed, but not by its consumer", job.id());
        consumers = consumers.with(consumer.without(job.id(), mayStillRun));
        return consumer.policy();
    }

    private void complete(final StoredJob job) {
        jobs = job.repetition() == null
                ? jobs.without(job)
                : jobs.with(job.withAttempts(0, "").in(Phase.UNPLANNED, ++sequence));
    }

    private void giveBack(final StoredJob job) {
        jobs = jobs.with(job.withAttempts(job.attempts() - 1, job.error())
                .in(Phase.READY, job.holder().readyRank()));
    }

    private void fail(final StoredJob job, final RetryPolicy policy, final String error, final long backoff) {
        final StoredJob failed = withError(job, error);
        if (job.attempts() >= policy.maxAttempts()) {
            bury(failed);
        } else if (backoff > 0) {
            jobs = jobs.with(failed.in(Phase.DELAYED, tickAfter(backoff)));
        } else {
            jobs = jobs.with(failed.in(Phase.READY, job.holder().readyRank()));
        }
    }

    /** A full queue keeps no error, because a failure cannot be refused. */
    private StoredJob withError(final StoredJob job, final String error) {
        final long growth = StoredJob.bytesOf(error) - StoredJob.bytesOf(job.error());
        return job.withAttempts(job.attempts(), jobs.bytes() + growth <= limitBytes ? error : "");
    }

    /** A schedule goes on. Only its last dead occurrence is kept, or a broken handler would fill the queue. */
    private void bury(final StoredJob job) {
        if (job.repetition() == null) {
            jobs = jobs.with(job.in(Phase.DEAD, 0));
            return;
        }
        complete(job);
        final StoredJob copy = new StoredJob(
                NewJob.FAILED + job.id(),
                job.value(),
                Phase.DEAD,
                0,
                job.dueMs(),
                job.attempts(),
                job.error(),
                null,
                null);
        final StoredJob earlier = jobs.byId().get(copy.id());
        if ((earlier == null || earlier.phase() == Phase.DEAD)
                && jobs.with(copy).bytes() <= limitBytes) {
            jobs = jobs.with(copy);
        }
    }

    private void startSchedules() {
        for (int moves = 0; moves < MOVES_MAX && !jobs.in(Phase.STARTING).isEmpty(); moves++) {
            final StoredJob job = jobs.in(Phase.STARTING).first();
            final OptionalLong nowMs = clocks.estimateAfter(job.rank());
            if (nowMs.isEmpty()) {
                return;
            }
            final long startMs = Math.max(nowMs.getAsLong(), job.repetition().coveredMs());
            jobs = jobs.with(job.covering(startMs, startMs).in(Phase.UNPLANNED, ++sequence));
        }
    }

    private void plan(final QueueCommand.Occurrence next) {
        final StoredJob job = jobs.byId().get(next.id());
        if (job != null && job.phase() == Phase.UNPLANNED && job.rank() == next.rank()) {
            jobs = jobs.with(
                    job.covering(next.atMs(), job.repetition().coveredMs()).in(Phase.TIMED, next.atMs()));
            if (next.atMs() <= clocks.passedMs().orElse(Long.MIN_VALUE)) {
                // Only new reports cover all the occurrences that were missed.
                RareBranch.OCCURRENCES_MISSED.reach();
                clocks = ClockReports.NONE;
            }
        }
    }
}
