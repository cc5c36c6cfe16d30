/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.data.ConsumerTerms;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Starts;
import java.util.function.Consumer;

/** A queue while one command changes it. The rules share this working copy. */
final class Step {

    /** Bounds the time of one step. Jobs that remain due follow with the next commands, such as acknowledgements. */
    static final int MOVES_MAX = 2_048;

    final Place place;
    JobTable jobs;
    ConsumerTable consumers;
    ClockReports clocks;
    long limitBytes;

    private long sequence;
    private long tick;
    private Tally tally;
    private Outage outage;
    private Starts starts;
    private Notices notices;

    Step(final QueueState state, final Place place) {
        this.place = place;
        jobs = state.jobs();
        consumers = state.consumers();
        clocks = state.clocks();
        sequence = state.sequence();
        limitBytes = state.limitBytes();
        tick = state.tick();
        tally = state.tally();
        outage = state.outage();
        starts = state.starts();
        notices = state.notices();
    }

    QueueState toState() {
        final ClockReports needed = jobs.needsWallClock() ? clocks : ClockReports.NONE;
        return new QueueState(jobs, consumers, needed, sequence, limitBytes, tick, tally, outage, starts, notices);
    }

    boolean isSecondEdition() {
        return tally != null;
    }

    boolean isThirdEdition() {
        return outage != null;
    }

    /** These terms without what the edition of this queue cannot hold. */
    ConsumerTerms storable(final ConsumerTerms terms) {
        if (isThirdEdition()) {
            return terms;
        }
        return isSecondEdition() ? terms.withoutRetryTime() : terms.basic();
    }

    /** Only a round in a stored log goes back. That drops all that the earlier edition cannot hold. */
    void chooseEdition(final boolean isSecond, final boolean isThird) {
        if (isSecond && isThird) {
            outage = isThirdEdition() ? outage : Outage.NONE;
        } else if (isThirdEdition()) {
            outage = null;
            consumers
                    .byId()
                    .values()
                    .forEach(consumer -> keep(consumer.with(consumer.terms().withoutRetryTime())));
            jobs.byId().values().forEach(job -> keep(job.with(job.trail().withLastTick(0))));
        }
        if (isSecond && !isSecondEdition()) {
            tally = Tally.NONE;
            consumers.byId().values().forEach(consumer -> keep(consumer.with(Conduct.from(nextSequence()))));
        } else if (!isSecond && isSecondEdition()) {
            tally = null;
            consumers.byId().values().forEach(consumer -> keep(consumer.inFirstEdition()));
            jobs.byId().values().forEach(job -> keep(job.inFirstEdition()));
        }
    }

    /** Null if there is none. */
    StoredJob job(final String id) {
        return jobs.byId().get(id);
    }

    void keep(final StoredJob job) {
        jobs = jobs.with(job);
    }

    void keep(final StoredConsumer consumer) {
        consumers = consumers.with(consumer);
    }

    void drop(final String id) {
        jobs = jobs.without(job(id));
    }

    void makeReady(final StoredJob job) {
        keep(job.in(Phase.READY, nextSequence()));
    }

    void forEachUpTo(final Phase phase, final long rank, final Consumer<StoredJob> move) {
        for (int moves = 0; moves < MOVES_MAX && jobs.firstUpTo(phase, rank) != null; moves++) {
            move.accept(jobs.in(phase).first());
        }
    }

    long nextSequence() {
        return ++sequence;
    }

    long tick() {
        return tick;
    }

    boolean onTick(final long number) {
        if (number != tick + 1) {
            return false;
        }
        tick = number;
        starts = starts.at(tick);
        return true;
    }

    /** The next tick may come at once, so it does not count. */
    long tickAfter(final long seconds, final int spareTicks) {
        starts = starts.plus(tick + spareTicks);
        return tick + spareTicks + 1 + seconds;
    }

    /** For a time that no sender has timed. With its spare tick, it does not delay the ticks of others. */
    long tickAfter(final long seconds) {
        return tickAfter(seconds, 1);
    }

    void count(final Tally event) {
        tally = isSecondEdition() ? tally.plus(event) : null;
    }

    boolean isInOutage() {
        return isThirdEdition() && outage.isOn();
    }

    /** A job has failed for the first time. */
    void onNewFailure() {
        outage = isThirdEdition() ? outage.afterFailure() : null;
    }

    void onSuccess() {
        outage = isThirdEdition() ? Outage.NONE : null;
    }

    void notice(final Notices.Kind kind, final String job, final String detail) {
        notices = notices.plus(new Notices.Notice(kind, job, detail));
    }
}
