/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.JobEnd;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pcollections.TreePMap;

/**
 * One step of a queue: a command or a change of the members, and then all that has become possible by it. Stored logs
 * are replayed by these rules, so a later build must not change what they do. Each round chooses the third edition,
 * and the first two only replay the logs that releases before 0.6 have stored. The rows with a star begin with the
 * second, and those with a plus with the third.
 *
 * <pre>
 * phase      event                                 next phase
 * (none)     put                                   READY, DELAYED, TIMED or STARTING
 * (none)   * put that replaces a claimed job       FOLLOWING
 * FOLLOWING* that claim ends                       READY, DELAYED or TIMED, under the id of that job
 * DELAYED    its tick                              READY
 * TIMED      a majority of clocks has passed it    READY; PARKED if it is repeated and there is no consumer
 * PARKED     a consumer comes                      TIMED
 * STARTING   the clocks have told the time         UNPLANNED
 * STARTING * ... and its former schedule is due    TIMED
 * UNPLANNED  plan                                  TIMED
 * UNPLANNED* plan after a change of the schedule   STARTING
 * READY      a consumer has a free slot            CLAIMED
 * READY    * ... but none that suits it            HELD_BACK
 * HELD_BACK* one that suits it has a free slot     CLAIMED
 * CLAIMED    done                                  (none); UNPLANNED if it is repeated
 * CLAIMED    returned, or its consumer has left    READY, and the attempt does not count
 * CLAIMED  * unreadable, and not all have tried    READY, and the attempt does not count
 * CLAIMED    failed                                DELAYED
 * CLAIMED  + failed during an outage               DELAYED, and the attempt does not count
 * CLAIMED  + failed after the time for retries     as after the last attempt
 * CLAIMED    its tick, or its owner is lost        READY
 * CLAIMED  * its node is lost; its client is       ORPHANED; DELAYED
 * ORPHANED * that node consumes again, or its tick READY
 * unclaimed* its last claim is done after all      (none); UNPLANNED if it is repeated
 * CLAIMED    rejected, or its last attempt ends    DEAD, or * UNDATED; UNPLANNED and a dead copy if it is repeated
 * UNDATED  * the clocks have told the time         DEAD or EXPIRING
 * EXPIRING * a majority of clocks has passed it    (none)
 * dead       retry                                 READY
 * dead       put over a dead job                   as after a put
 * any        cancel                                (none)
 * </pre>
 *
 * <p>Source: {@code docs/decisions/0113-work-queues.md}, {@code 0134-failures-of-jobs.md} and
 * {@code 0148-an-outage-is-not-a-bad-job.md}.
 */
public final class Transition {

    private final Step step;
    private boolean isTick;
    private boolean hasLostDeclarations;

    public Transition(final QueueState state, final Place place) {
        step = new Step(state, place);
    }

    public QueueResult apply(final QueueCommand command, final GroupMember sender) {
        if (command instanceof QueueCommand.Put put) {
            return Puts.put(step, put);
        } else if (command instanceof QueueCommand.PutOverDead over) {
            return Puts.putOverDead(step, over.put());
        } else if (command instanceof QueueCommand.Settle settle) {
            final List<Boolean> each = new ArrayList<>();
            settle.settlements().forEach(settlement -> each.add(Claims.settle(step, settlement)));
            return new QueueResult.Accepted(each);
        } else if (command instanceof QueueCommand.Cancel cancel) {
            return QueueResult.of(Puts.cancel(step, step.job(cancel.id())));
        } else if (command instanceof QueueCommand.Retry retry) {
            return QueueResult.of(Puts.retry(step, step.job(retry.id())));
        } else if (command instanceof QueueCommand.Extend extend) {
            return QueueResult.of(Claims.extend(step, Claims.claimed(step, extend.claim()), extend.ticks()));
        } else if (command instanceof QueueCommand.Tick next) {
            isTick = step.onTick(next.number());
            return QueueResult.of(isTick);
        } else if (command instanceof QueueCommand.Offer offer) {
            offer(new ConsumerId(sender, offer.consumer()), offer);
        } else if (command instanceof QueueCommand.Withdraw withdraw) {
            Optional.ofNullable(step.consumers.byId().get(new ConsumerId(sender, withdraw.consumer())))
                    .ifPresent(consumer -> remove(consumer, true, ""));
        } else if (command instanceof QueueCommand.ReportClock report) {
            final var reading = new ClockReports.Reading(report.nowMs(), step.nextSequence());
            step.clocks = new ClockReports(step.clocks.byNode().plus(sender.node(), reading), report.majority());
        } else if (command instanceof QueueCommand.Plan plan) {
            plan.occurrences().forEach(next -> Schedules.plan(step, next));
        }
        return QueueResult.of(true);
    }

    /** Frees the jobs of all other replicas and guests, and has the clocks reported anew. */
    public void retain(final Set<GroupMember> stayed, final boolean isSecondEdition, final boolean isThirdEdition) {
        step.chooseEdition(isSecondEdition, isThirdEdition);
        for (final StoredConsumer consumer : step.consumers.byId().values()) {
            if (!stayed.contains(consumer.id().replica())) {
                final NodeId node = consumer.id().replica().node();
                remove(consumer, consumer.isLeaving(), "node " + node + " was lost while it had the job");
            }
        }
        step.clocks = ClockReports.NONE;
    }

    /** Frees the jobs of a guest whose session has ended. */
    public void release(final GroupMember guest, final boolean isPlanned) {
        step.consumers
                .byId()
                .subMap(new ConsumerId(guest, 0), new ConsumerId(guest, Long.MAX_VALUE))
                .values()
                .forEach(consumer -> remove(consumer, isPlanned || consumer.isLeaving(), JobEnd.ABANDONED.error()));
    }

    /** Hands out the jobs that are due, and returns the new state. */
    public QueueState finish() {
        if (hasLostDeclarations) {
            Declarations.review(step);
        }
        step.forEachUpTo(Phase.CLAIMED, step.tick(), job -> Claims.runOut(step, job));
        step.forEachUpTo(Phase.DELAYED, step.tick(), step::makeReady);
        step.forEachUpTo(Phase.ORPHANED, step.tick(), this::resume);
        Schedules.advance(step);
        Dispatch.run(step, isTick);
        return step.toState();
    }

    /** A job that had a claim was at the head of the line, and has waited enough. */
    private void resume(final StoredJob orphan) {
        step.keep(orphan.in(Phase.READY, 0));
    }

    private void offer(final ConsumerId id, final QueueCommand.Offer offer) {
        final StoredConsumer before = step.consumers.byId().get(id);
        final int takenSince = before == null ? 0 : Math.max(0, offer.seenSlots() - before.slots());
        final ConsumerTerms terms = step.storable(offer.terms());
        step.keep(new StoredConsumer(
                id,
                Math.max(0, offer.slots() - takenSince),
                offer.isLeaving(),
                terms,
                before == null ? 0 : before.servedAt(),
                before == null ? TreePMap.empty() : before.claims(),
                conductOf(before, offer)));
        if (before == null && !terms.isOfClient()) {
            final Detail returned = new Detail.Awaited(id.replica().node());
            step.jobs.in(Phase.ORPHANED).stream()
                    .filter(job -> job.detail().equals(returned))
                    .forEach(this::resume);
        }
        if (terms.repeats() != null
                && (before == null || !terms.repeats().equals(before.terms().repeats()))) {
            Declarations.onDeclared(step, terms.repeats());
        }
    }

    private Conduct conductOf(final StoredConsumer before, final QueueCommand.Offer offer) {
        if (!step.isSecondEdition()) {
            return Conduct.NONE;
        }
        return before == null
                ? Conduct.from(step.nextSequence())
                : before.conduct().with(before.conduct().overdue().minusAll(offer.ended()));
    }

    private void remove(final StoredConsumer consumer, final boolean isPlanned, final String error) {
        step.consumers = step.consumers.without(consumer.id());
        hasLostDeclarations |= consumer.terms().repeats() != null;
        Claims.takeBack(step, consumer, isPlanned, error);
    }
}
