/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.TimedMachine;
import io.totemic.replicated.engine.core.Timed;
import java.util.Map;
import java.util.TreeMap;

/** Seats that are reserved for some seconds. */
final class SeatMachine implements TimedMachine<SeatMachine.State, SeatMachine.Command, Boolean> {

    static final long SEAT_BYTES = 100;

    /** For each reserved seat, the tick that frees it. */
    record State(long tick, Map<Integer, Long> freeAt) implements Timed {
        @Override
        public boolean isTimed() {
            return !freeAt.isEmpty();
        }
    }

    sealed interface Command {}

    record Reserve(int seat, int seconds) implements Command {}

    record Tick(long number) implements Command {}

    @Override
    public State initialState() {
        return new State(0, Map.of());
    }

    @Override
    public Applied<State, Boolean> apply(
            final State state, final Command command, final GroupMember sender, final Place place) {
        final Map<Integer, Long> freeAt = new TreeMap<>(state.freeAt());
        if (command instanceof Reserve reserve && !freeAt.containsKey(reserve.seat())) {
            // The next tick may come at once, so it does not count.
            freeAt.put(reserve.seat(), state.tick() + 1 + reserve.seconds());
            return new Applied<>(new State(state.tick(), freeAt), true);
        }
        if (command instanceof Tick tick && tick.number() == state.tick() + 1) {
            freeAt.values().removeIf(end -> end <= tick.number());
            return new Applied<>(new State(tick.number(), freeAt), true);
        }
        return new Applied<>(state, false);
    }

    @Override
    public long estimateBytes(final State state) {
        return SEAT_BYTES * state.freeAt().size();
    }

    @Override
    public Timed timeOf(final State state) {
        return state;
    }

    @Override
    public Command tick(final long number) {
        return new Tick(number);
    }

    @Override
    public boolean hasCounted(final Boolean result) {
        return result;
    }
}
