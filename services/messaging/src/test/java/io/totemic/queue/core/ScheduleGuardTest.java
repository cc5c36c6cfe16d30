/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An instance that declares nothing, beside a job whose run is held back. */
final class ScheduleGuardTest {

    private static final GroupMember WEB = new GroupMember(NodeId.of(1), 1);

    private final List<QueueCommand> sent = new ArrayList<>();
    private final ScheduleGuard guard = new ScheduleGuard(new Suspensions(), sent::add);
    private QueueState state;

    private void start(final long heldForTicks) {
        final Transition round = new Transition(QueueState.EMPTY, Place.NONE);
        round.retain(Set.of(WEB), true, true);
        final Repetition daily = new Repetition("every PT24H", 0).declared("");
        final StoredJob job = StoredJob.of("settle", Bytes.of(new byte[0]), Phase.READY, 0, daily)
                .in(Phase.HELD_BACK, 0, new Detail.Patience(Dispatch.PATIENCE - heldForTicks));
        state = round.finish().with(JobTable.EMPTY.with(job), ConsumerTable.EMPTY);
        assertThat(review(true)).isFalse();
        assertThat(review(true)).isTrue();
        apply(new QueueCommand.Offer(
                1, 1, 0, false, new ConsumerTerms(RetryPolicy.DEFAULT, List.of(), false), List.of()));
    }

    private void apply(final QueueCommand command) {
        final Transition step = new Transition(state, Place.NONE);
        step.apply(command, WEB);
        state = step.finish();
    }

    private boolean review(final boolean isNeeded) {
        final boolean mayOffer = guard.onState(state, WEB, isNeeded);
        sent.forEach(this::apply);
        sent.clear();
        guard.onAnnounced();
        return mayOffer;
    }

    private long ticksUntilRemoval() {
        while (!state.jobs().byId().isEmpty() && state.tick() < 3 * ScheduleGuard.GRACE_TICKS) {
            apply(new QueueCommand.Tick(state.tick() + 1));
            review(true);
        }
        return state.tick();
    }

    @Test
    void shouldLetAJobGoWhoseRunHasWaitedForAWeek() {
        start(ScheduleGuard.KEPT_TICKS - 5_000);

        assertThat(state.nextEnd()).as("the ticks may be put off").isGreaterThan(5_000);
        assertThat(ticksUntilRemoval()).isEqualTo(5_000);
    }

    @Test
    void shouldGiveTheWorkerAnHourAfterALongStopOfAllInstances() {
        start(2 * ScheduleGuard.KEPT_TICKS);

        assertThat(ticksUntilRemoval()).isEqualTo(3_600);
    }

    @Test
    void shouldGoAfterTheLastConsumerAndLeaveTheJob() {
        start(0);
        apply(new QueueCommand.Withdraw(1));

        review(false);

        assertThat(state.consumers().byId()).isEmpty();
        assertThat(state.jobs().byId()).containsKey("settle");
    }
}
