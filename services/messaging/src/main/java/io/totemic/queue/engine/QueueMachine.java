/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.PayloadCodec;
import io.totemic.memory.Footprint;
import io.totemic.memory.StateLimit;
import io.totemic.protocol.NodeId;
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
import io.totemic.replicated.engine.HostingMachine;
import io.totemic.replicated.engine.TimedMachine;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@link QueueState} as a replicated state machine. {@code values} decodes jobs for operators. */
record QueueMachine(StateLimit limit, PayloadCodec<?> values)
        implements GrantingMachine,
                HostingMachine<QueueState, QueueCommand, QueueResult>,
                TimedMachine<QueueState, QueueCommand, QueueResult> {

    private static final Footprint.WhenFull WHEN_FULL = new Footprint.WhenFull(
            false,
            false,
            "new jobs are refused: add consumers, cancel dead jobs, or raise QueueSettings.withLimitBytes");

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
    public QueueState release(
            final QueueState state, final GroupMember guest, final boolean isPlanned, final Place place) {
        final Transition step = new Transition(state, place);
        step.release(guest, isPlanned);
        return step.finish();
    }

    @Override
    public Map<GroupMember, Long> consumersOf(final QueueState state) {
        return state.consumers().byId().keySet().stream()
                .collect(Collectors.groupingBy(id -> id.replica(), Collectors.counting()));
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
                WHEN_FULL,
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
        return contentOf(state, owner -> Optional.empty());
    }

    @Override
    public Content contentOf(final QueueState state, final Function<GroupMember, Optional<GuestView>> guests) {
        final JobTable jobs = state.jobs();
        final JobCounts counts = countsOf(jobs);
        final Map<String, Long> named = new LinkedHashMap<>();
        named.put("waiting", (long) counts.waiting());
        named.put("ready", (long) counts.ready());
        named.put("claimed", (long) counts.claimed());
        named.put("dead", (long) counts.dead());
        named.put("consumers", (long) state.consumers().byId().size());
        final Map<String, Function<String, Stream<Content.Row>>> lists = Map.of(
                QueueType.JOBS,
                        from -> jobs.byId().tailMap(from).values().stream().map(job -> describe(job, guests)),
                QueueType.DEAD_JOBS,
                        from -> jobs.from(Phase.DEAD, 0, from).stream().map(job -> describe(job, guests)));
        return new Content.Lists(jobs.byId().size(), jobs.bytes(), named, lists);
    }

    record JobView(
            String id,
            String state,
            String value,
            int valueBytes,
            int attempts,
            long dueMs,
            String error,
            String schedule,
            Long holder,
            boolean isCurrent,
            String client) {}

    private Content.Row describe(final StoredJob job, final Function<GroupMember, Optional<GuestView>> guests) {
        final Optional<GroupMember> holder =
                Optional.ofNullable(job.holder()).map(has -> has.consumer().replica());
        final Optional<GuestView> client = holder.flatMap(guests);
        final String state =
                switch (job.phase()) {
                    case DELAYED, TIMED, STARTING, UNPLANNED -> "waiting";
                    case READY, PARKED -> "ready";
                    case CLAIMED -> "claimed";
                    case DEAD -> "dead";
                };
        final Function<Content.Display, JobView> view = display -> new JobView(
                job.id(),
                state,
                display.text().apply(() -> values.decode(job.value().content().clone())),
                job.value().length(),
                job.attempts(),
                job.dueMs(),
                job.error(),
                job.repetition() == null ? null : job.repetition().schedule(),
                client.map(GuestView::host)
                        .or(() -> holder.map(GroupMember::node))
                        .map(NodeId::unsigned)
                        .orElse(null),
                display.isCurrent(),
                client.map(GuestView::name).orElse(null));
        return new Content.Row(job.id(), view);
    }
}
