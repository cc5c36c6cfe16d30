/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.calls.SchedulerClock;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.GuardInterval;
import io.totemic.replicated.engine.core.Pace;
import io.totemic.replicated.engine.core.Timed;
import io.totemic.replicated.engine.core.Upkeep;
import java.time.Duration;
import java.util.Optional;

/**
 * Proposes the ticks of a {@link TimedMachine} when its {@link Pace} allows them. There are no ticks while nothing can
 * end, or while the replica does not serve.
 *
 * <p>While nothing ends soon, ticks are put off, and then counted by one {@link Upkeep.Leap}. That goes before any
 * other command of this node. Source: {@code docs/decisions/0141-waiting-costs-nothing.md}.
 */
public final class TickTimer<S, C, R> {
    /** The node whose tick was counted proposes the next one. The others wait a little longer. */
    private static final long FOR_OTHERS_NS = Pace.PERIOD_NS / 4;

    private record Interruption(Pace pace, long atNs) {}

    /** Null if the machine has no use for ticks. */
    private final TimedMachine<S, C, R> machine;

    private final SchedulerClock clock;
    private final ReplicaClient<S, C, R> replica;
    private final Farewell farewell;
    private final GuardInterval guard = new GuardInterval();

    /** Null while there are no ticks. */
    private Pace pace;

    /** Null unless the pace can be resumed when the replica serves again. */
    private Interruption interruption;

    private long replacements;
    private RingId ring;
    private boolean isFirst;
    private boolean isLeaving;

    /** The place of the state that the pace knows. */
    private Place seen;

    /** The tick at which this replica last began to serve. */
    private long firstTick;

    /** How many ticks must be due before they are proposed. */
    private int stride = 1;

    /** The last tick that this node has proposed at this pace, unless that has failed; else null. */
    private Proposal proposal;

    /** When the last wait for a tick ended, which is no part of a round trip. */
    private long releasedNs;

    TickTimer(
            final SchedulerClock clock,
            final ReplicaClient<S, C, R> replica,
            final StateMachine<S, C, R> machine,
            final Farewell farewell) {
        this.farewell = farewell;
        this.machine = machine instanceof TimedMachine<S, C, R> timed ? timed : null;
        this.clock = clock;
        this.replica = replica;
        releasedNs = clock.nowNs();
    }

    void onObserved(final Observation<S> observation) {
        if (machine == null) {
            return;
        }
        final View<S> view = observation.view();
        final Timed time = machine.timeOf(view.state());
        final boolean isRunning = view.isServing() && time.isTimed();
        if (pace != null && !(isRunning && view.ring().equals(ring) && observation.replacements() == replacements)) {
            interruption = new Interruption(pace, clock.nowNs());
            stop();
        }
        if (!time.isTimed() || observation.replacements() != replacements) {
            // The last tick that this node has seen may be one that the others never had.
            interruption = null;
        }
        replacements = observation.replacements();
        seen = view.place();
        if (isRunning && pace == null) {
            ring = view.ring();
            pace = interruption == null
                    ? new Pace(time, clock.nowNs())
                    : interruption.pace.resumed(time, interruption.atNs, clock.nowNs());
            interruption = null;
            firstTick = time.tick();
            stride = 1;
            await(0);
        } else if (isRunning) {
            final long before = pace.next();
            final int strideBefore = stride;
            pace.onState(time, clock.nowNs());
            stride = mayLeap() && !isLeaving ? Pace.strideOf(time, firstTick) : 1;
            if (pace.next() != before && isHolding()) {
                withdraw();
            }
            if (pace.next() != before || stride != strideBefore) {
                await(0);
            }
        }
    }

    private boolean mayLeap() {
        return machine instanceof HostingMachine<?, ?, ?>;
    }

    /** Proposes the ticks that were put off, so that the next command does not count from a time that is long past. */
    void catchUp() {
        if (pace != null && pace.isPuttingOff() && !isProposed() && pace.untilDueNs(clock.nowNs()) <= 0) {
            propose(false);
        }
    }

    /** The service or its node is about to end, and may be the last to know how much time has passed. */
    void onLeaving() {
        isLeaving = true;
        stride = 1;
        catchUp();
        if (proposal == null) {
            farewell.letGo();
        }
        if (pace != null) {
            await(0);
        }
    }

    void end() {
        stop();
        farewell.letGo();
    }

    /** The last tick that this node has seen may be one that the others never had, so its successor is withdrawn. */
    private void stop() {
        pace = null;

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
        replica.sendSoon();
    }

    private void await(final long atLeastNs) {
        pace.putOff(stride - 1, clock.nowNs());
        if (stride > 1) {
            farewell.expect();
        }
        final long delayNs = untilProposalNs() + (isFirst || isHolding() ? 0 : FOR_OTHERS_NS);
        replica.later(ReplicaClient.Task.TICK, Duration.ofNanos(Math.max(atLeastNs, delayNs)));
    }

    private long untilProposalNs() {
        return pace.untilDueNs(clock.nowNs()) + (isHolding() ? 0 : (stride - 1) * Pace.PERIOD_NS);
    }

    void onDue() {
        if (pace != null && (untilProposalNs() > 0 || !proposeIfDue())) {
            // A write has delayed the tick.
            await(0);
        }
    }

    /**
     * The ticks to add to the lifetimes of a write that is sent next. A tick that is due goes before that write. So
     * does a tick that is due within the {@link GuardInterval}, and the write waits with it.
     */
    public int beforeTimedWrite() {
        if (pace == null) {
            return 0;
        }
        if (!proposeIfDue() && !isHolding() && pace.untilDueNs(clock.nowNs()) <= guard.lengthNs()) {
            propose(true);
            await(0);
        }
        return pace.spareTicks(clock.nowNs(), isProposed() ? proposal.leap.ticks() : 0);
    }

    /** Measures the round trip of a write that is sent next. Returns what is to be run at its answer. */
    public Runnable measure() {
        final Pace before = pace;
        final long sentNs = clock.nowNs();
        return () -> {
            // Otherwise the write may have waited for the replica to serve.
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
        final Proposal next = new Proposal(
                pace.next(),
                new Upkeep.Leap(seen, Math.min(Upkeep.Leap.TICKS_MAX, pace.ticksToPropose(clock.nowNs()))),
                isHeld);
        proposal = next;
        next.command = replica.add(next);
    }

    private final class Proposal implements Request<S, C, R> {
        private final long tick;
        private final Upkeep.Leap leap;
        private long command;
        private boolean isHeld;

        private Proposal(final long tick, final Upkeep.Leap leap, final boolean isHeld) {
            this.leap = leap;
            this.tick = tick;
            this.isHeld = isHeld;
        }

        @Override
        public boolean isHeld() {
            return isHeld;
        }

        @Override
        public C command(final Observation<S> observation) {
            return machine.tick(tick);
        }

        @Override
        public Optional<Upkeep> upkeep(final Observation<S> observation) {
            return leap.ticks() > 1 ? Optional.of(leap) : Optional.empty();
        }

        @Override
        public boolean isWrite() {
            return false;
        }

        /** A node that refuses writes must still keep the time. */
        @Override
        public boolean isAdmitted() {
            return true;
        }

        @Override
        public void answer(final Answer<R> answer) {
            if (isLeaving) {
                farewell.letGo();
            }
            if (!equals(proposal)) {
                return;
            }
            proposal = null;
            if (isHeld) {
                // Its patience is over.
                onReleased();
            }
            isFirst = answer instanceof Done<R> done && machine.hasCounted(done.result());
            await(pace.next() == tick ? FOR_OTHERS_NS : 0);
        }
    }
}
