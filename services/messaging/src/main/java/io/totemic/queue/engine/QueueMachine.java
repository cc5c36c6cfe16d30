/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.PayloadCodec;
import io.totemic.inspection.Content;
import io.totemic.memory.Footprint;
import io.totemic.memory.StateLimit;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.JobCounts;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.NewNumbers;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Transition;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.GrantingMachine;
import io.totemic.replicated.engine.InspectableMachine;
import io.totemic.replicated.engine.TimedMachine;
import io.totemic.replicated.engine.core.Timed;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.UnaryOperator;

/** {@link QueueState} as a replicated state machine. {@code values} decodes jobs for operators. */
record QueueMachine(StateLimit limit, PayloadCodec<?> values)
        implements GrantingMachine,
                InspectableMachine<QueueState, QueueCommand, QueueResult>,
                TimedMachine<QueueState, QueueCommand, QueueResult> {

    @Override
    public QueueState initialState() {
        return QueueState.EMPTY;
    }

    @Override
    public Applied<QueueState, QueueResult> apply(
            final QueueState state, final QueueCommand command, final GroupMember sender, final Place place) {
        final Transition step = new Transition(state, place);
        final QueueResult result = step.apply(command, sender);
        return new Applied<>(step.finish(), result);
    }

    @Override
    public QueueState retain(final QueueState state, final SortedSet<GroupMember> stayed, final Place place) {
        final Transition step = new Transition(state, place);
        step.retain(stayed);
        return step.finish();
    }

    @Override
    public QueueState renumbered(final QueueState state, final UnaryOperator<Place> places) {
        return NewNumbers.of(state, places);
    }

    @Override
    public QueueResult renumberedResult(final QueueResult result, final UnaryOperator<Place> places) {
        return result instanceof QueueResult.Added added ? new QueueResult.Added(places.apply(added.place())) : result;
    }

    @Override
    public Timed timeOf(final QueueState state) {
        return state;
    }

    @Override
    public QueueCommand tick(final long number) {
        return new QueueCommand.Tick(number);
    }

    @Override
    public boolean hasCounted(final QueueResult result) {
        return result.isAccepted();
    }

    @Override
    public Footprint footprintOf(final QueueState state) {
        final JobTable jobs = state.jobs();
        return new Footprint(
                Footprint.Kind.QUEUE,
                jobs.bytes() + uncountedBytes(state),
                jobs.bytes(),
                limit.ownBytes(),
                jobs.byId().size());
    }

    long uncountedBytes(final QueueState state) {
        return state.consumerBytes() + limit.budget().bytesOf(state.jobs().padding());
    }

    static JobCounts countsOf(final JobTable jobs) {
        final int ready = jobs.in(Phase.READY).size() + jobs.in(Phase.PARKED).size();
        final int claimed = jobs.in(Phase.CLAIMED).size();
        final int dead = jobs.in(Phase.DEAD).size();
        return new JobCounts(jobs.byId().size() - ready - claimed - dead, ready, claimed, dead);
    }

    @Override
    public Content contentOf(final QueueState state) {
        final JobTable jobs = state.jobs();
        final JobCounts counts = countsOf(jobs);
        return new Content.Jobs(
                counts.waiting(),
                counts.ready(),
                counts.claimed(),
                counts.dead(),
                state.consumers().byId().size(),
                jobs.bytes(),
                from -> jobs.byId().tailMap(from).values().stream().map(this::describe),
                from -> jobs.from(Phase.DEAD, 0, from).stream().map(this::describe));
    }

    private Content.QueuedJob describe(final StoredJob job) {
        final String state =
                switch (job.phase()) {
                    case DELAYED, TIMED, STARTING, UNPLANNED -> "waiting";
                    case READY, PARKED -> "ready";
                    case CLAIMED -> "claimed";
                    case DEAD -> "dead";
                };
        return new Content.QueuedJob(
                job.id(),
                state,
                () -> values.decode(job.value().content().clone()),
                job.value().length(),
                job.attempts(),
                job.dueMs(),
                job.error(),
                Optional.ofNullable(job.repetition()).map(StoredJob.Repetition::schedule),
                Optional.ofNullable(job.holder())
                        .map(holder -> holder.consumer().replica().node()));
    }
}
