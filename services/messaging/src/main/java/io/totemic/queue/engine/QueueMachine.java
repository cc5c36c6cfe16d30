/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.memory.Footprint;
import io.totemic.memory.StateLimit;
import io.totemic.messaging.ShownValues;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.NewNumbers;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Transition;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.GrantingMachine;
import io.totemic.replicated.engine.HostingMachine;
import io.totemic.replicated.engine.TimedMachine;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** {@link QueueState} as a replicated state machine. Only operators need the last three fields. */
record QueueMachine(Supplier<StateLimit> limit, ShownValues values, LongRuns longRuns, InstantSource clock)
        implements GrantingMachine,
                HostingMachine<QueueState, QueueCommand, QueueResult>,
                TimedMachine<QueueState, QueueCommand, QueueResult> {

    private static final Footprint.WhenFull WHEN_FULL = new Footprint.WhenFull(
            false,
            false,
            "new jobs are refused: add consumers, cancel dead jobs, or raise the limit with " + StateLimits.COMMAND
                    + " or QueueSettings.withLimitBytes");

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
        step.retain(
                stayed,
                stayed.contains(LogEntry.Agreed.SECOND_EDITION),
                stayed.contains(LogEntry.Agreed.THIRD_EDITION));
        return step.finish();
    }

    @Override
    public QueueState release(
            final QueueState state, final GroupMember guest, final boolean isPlanned, final Place place) {
        final Transition step = new Transition(state, place);
        step.release(guest, isPlanned);
        return step.finish();
    }

    /** A job whose id is taken is left out, as in any put. */
    @Override
    public boolean hasTaken(final QueueResult result) {
        return !(result instanceof QueueResult.Full);
    }

    @Override
    public boolean hasEditions() {
        return true;
    }

    @Override
    public Map<GroupMember, Long> consumersOf(final QueueState state) {
        return state.consumers()
                .ofApplications()
                .collect(Collectors.groupingBy(id -> id.replica(), Collectors.counting()));
    }

    @Override
    public QueueState renumbered(final QueueState state, final UnaryOperator<Place> places) {
        return NewNumbers.of(state, places);
    }

    @Override
    public QueueResult renumberedResult(final QueueResult result, final UnaryOperator<Place> places) {
        return result instanceof QueueResult.Added added
                ? new QueueResult.Added(places.apply(added.place()), added.found())
                : result;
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
    public boolean countsGrants() {
        return true;
    }

    @Override
    public Footprint footprintOf(final QueueState state) {
        final JobTable jobs = state.jobs();
        return new Footprint(
                WHEN_FULL,
                jobs.bytes() + uncountedBytes(state),
                jobs.bytes() - bytesSetAside(state),
                limit.get().ownBytes(),
                jobs.byId().size());
    }

    /** Dead jobs have as much room again as the limit, so that they do not keep new jobs out. */
    long bytesSetAside(final QueueState state) {
        final long limitBytes = limit.get().ownBytes();
        return Math.min(state.jobs().deadBytes(), Math.min(limitBytes, QueueSettings.LIMIT_MOST_BYTES - limitBytes));
    }

    /** The size up to which the next put may let all jobs grow. The budget counts the dead ones too. */
    long limitForPut(final QueueState state) {
        final long asideBytes = bytesSetAside(state);
        return limit.get().forWrite(uncountedBytes(state) + asideBytes) + asideBytes;
    }

    private long uncountedBytes(final QueueState state) {
        return state.consumerBytes() + limit.get().budget().bytesOf(state.jobs().padding());
    }

    @Override
    public Content contentOf(final QueueState state) {
        return contentOf(state, owner -> Optional.empty());
    }

    @Override
    public Content contentOf(final QueueState state, final Function<GroupMember, Optional<GuestView>> guests) {
        return new QueueContent(state, values, longRuns, guests, clock.millis()).toContent();
    }
}
