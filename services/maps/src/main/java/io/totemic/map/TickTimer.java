/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.calls.SchedulerClock;
import io.totemic.map.MapSignal.TickDue;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.core.GuardInterval;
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
    private static final long FOR_OTHERS_NS = Pace.PERIOD_NS / 4;

    private final TimerScheduler<Command<K, V>> timers;
    private final SchedulerClock clock;
    private final Repeater<MapState, MapCommand, MapResult, ?> replica;
    private final GuardInterval guard = new GuardInterval();

    /** Null while there are no ticks. */
    private Pace pace;

    private RingId ring;
    private boolean isFirst;

    /** The last tick that this node has proposed at this pace, unless that has failed; else null. */
    private Proposal proposal;

    /** When the last wait for a tick ended, which is no part of a round trip. */
    private long releasedNs;

    TickTimer(
            final TimerScheduler<Command<K, V>> timers,
            final SchedulerClock clock,
            final Repeater<MapState, MapCommand, MapResult, ?> replica) {
        this.timers = timers;
        this.clock = clock;
        this.replica = replica;
        releasedNs = clock.nowNs();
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
                if (isHolding()) {
                    withdraw();
                }
                await(0);
            }
        }
    }

    /** The last tick that this node has seen may be one that the others never had, so its successor is withdrawn. */
    void stop() {
        pace = null;
        timers.cancel(TickTimer.class);
        if (proposal != null) {
            withdraw();
        }
    }

    private void withdraw() {
        final Proposal last = proposal;
        proposal = null;
        replica.withdraw(last.command);
        if (last.isHeld) {
            onReleased();
        }
    }

    private boolean isHolding() {
        return proposal != null && proposal.isHeld;
    }

    private void onReleased() {
        releasedNs = clock.nowNs();
        replica.onReleased();
    }

    private void await(final long atLeastNs) {
        final long delayNs = pace.untilDueNs(clock.nowNs()) + (isFirst || isHolding() ? 0 : FOR_OTHERS_NS);
        timers.startSingleTimer(TickTimer.class, new TickDue<>(), Duration.ofNanos(Math.max(atLeastNs, delayNs)));
    }

    void onDue() {
        if (pace != null && !proposeIfDue()) {
            // A write has delayed the tick.
            await(0);
        }
    }

    /**
     * The ticks to add to the lifetimes of a write that is sent next. A tick that is due goes before that write. So
     * does a tick that is due within the {@link GuardInterval}, and the write waits with it.
     */
    int beforeTimedWrite() {
        if (pace == null) {
            return 0;
        }
        if (!proposeIfDue() && !isHolding() && pace.untilDueNs(clock.nowNs()) <= guard.lengthNs()) {
            propose(true);
            await(0);
        }
        return pace.spareTicks(clock.nowNs(), isProposed());
    }

    /** Measures the round trip of a write that is sent next. Returns what is to be run at its answer. */
    Runnable measure() {
        final Pace before = pace;
        final long sentNs = clock.nowNs();
        return () -> {
            // Otherwise the write may have waited for the map to serve.
            if (pace != null && pace.equals(before)) {
                final long nowNs = clock.nowNs();
                guard.onRoundTrip(Math.min(nowNs - sentNs, nowNs - releasedNs));
            }
        };
    }

    private boolean isProposed() {
        return proposal != null && proposal.tick == pace.next();
    }

    /** Returns whether the next tick is on its way. */
    private boolean proposeIfDue() {
        if (isProposed() && !isHolding()) {
            return true;
        }
        if (pace.untilDueNs(clock.nowNs()) > 0) {
            return false;
        }
        if (isHolding()) {
            proposal.isHeld = false;
            onReleased();
        } else {
            propose(false);
        }
        return true;
    }

    private void propose(final boolean isHeld) {
        final Proposal next = new Proposal(pace.next(), isHeld);
        proposal = next;
        next.command = replica.add(next);
    }

    private final class Proposal implements Repeater.Request<MapState, MapCommand, MapResult> {
        private final long tick;
        private long command;
        private boolean isHeld;

        private Proposal(final long tick, final boolean isHeld) {
            this.tick = tick;
            this.isHeld = isHeld;
        }

        @Override
        public boolean isHeld() {
            return isHeld;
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
            if (isHeld) {
                // Its patience is over.
                onReleased();
            }
            isFirst = answer instanceof Done<MapResult> done && done.result().equals(new MapResult.Ticked(true));
            await(pace.next() == tick ? FOR_OTHERS_NS : 0);
        }
    }
}
