/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.calls.SchedulerClock;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.TickDue;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Pace;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Observation;
import io.totemic.replicated.Repeater;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.View;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Proposes the ticks of a map when its {@link Pace} allows them. There are no ticks while nothing can end, or while the
 * map does not serve.
 */
final class TickTimer<K, V> {
    /** The node whose tick was counted proposes the next one. The others wait a little longer. */
    private static final long FOR_OTHERS_NS = Pace.PERIOD_NS / 2;

    private final TimerScheduler<Command<K, V>> timers;
    private final SchedulerClock clock;
    private final Repeater<MapState, MapCommand, MapResult, ?> replica;

    /** Null while there are no ticks. */
    private Pace pace;

    private RingId ring;
    private boolean isFirst;

    /** The last tick that this node has proposed at this pace, unless that has failed; else null. */
    private Proposal proposal;

    TickTimer(
            final TimerScheduler<Command<K, V>> timers,
            final SchedulerClock clock,
            final Repeater<MapState, MapCommand, MapResult, ?> replica) {
        this.timers = timers;
        this.clock = clock;
        this.replica = replica;
    }

    void onView(final View<MapState> view) {
        final boolean isRunning = view.isServing() && view.state().isTimed();
        if (pace != null && !(isRunning && view.ring().equals(ring))) {
            stop();
        }
        if (isRunning && pace == null) {
            ring = view.ring();
            pace = new Pace(view.state(), clock.nowNs());
            await(0);
        } else if (isRunning) {
            final long before = pace.next();
            pace.onState(view.state(), clock.nowNs());
            if (pace.next() != before) {
                await(0);
            }
        }
    }

    /** The last tick that this node has seen may be one that the others never had, so its successor is withdrawn. */
    void stop() {
        final Proposal last = proposal;
        pace = null;
        proposal = null;
        timers.cancel(TickTimer.class);
        if (last != null) {
            replica.withdraw(last.command);
        }
    }

    private void await(final long atLeastNs) {
        final long delayNs = pace.untilDueNs(clock.nowNs()) + (isFirst ? 0 : FOR_OTHERS_NS);
        timers.startSingleTimer(TickTimer.class, new TickDue<>(), Duration.ofNanos(Math.max(atLeastNs, delayNs)));
    }

    void onDue() {
        if (pace != null && !proposeIfDue()) {
            // A write has delayed the tick.
            await(0);
        }
    }

    /** The ticks to add to the lifetimes of a write that is sent next. A tick that is due goes before that write. */
    int beforeTimedWrite() {
        final boolean isProposed = pace != null && proposeIfDue();
        return pace == null ? 0 : pace.spareTicks(clock.nowNs(), isProposed);
    }

    /** Returns whether the next tick is on its way. */
    private boolean proposeIfDue() {
        if (proposal != null && proposal.tick == pace.next()) {
            return true;
        }
        if (pace.untilDueNs(clock.nowNs()) > 0) {
            return false;
        }
        final Proposal next = new Proposal(pace.next());
        proposal = next;
        next.command = replica.add(next);
        return true;
    }

    private final class Proposal implements Repeater.Request<MapState, MapCommand, MapResult> {
        private final long tick;
        private long command;

        private Proposal(final long tick) {
            this.tick = tick;
        }

        @Override
        public MapCommand command(final Observation<MapState> observation) {
            return new MapCommand.Tick(tick);
        }

        /** A node that refuses writes must still keep the time. */
        @Override
        public boolean isAdmitted() {
            return true;
        }

        @Override
        public void answer(final Answer<MapResult> answer) {
            if (!equals(proposal)) {
                return;
            }
            proposal = null;
            isFirst = answer instanceof Done<MapResult> done && done.result().equals(new MapResult.Ticked(true));
            await(pace.next() == tick ? FOR_OTHERS_NS : 0);
        }
    }
}
