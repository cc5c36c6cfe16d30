/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.Alarm;
import io.totemic.protocol.RingTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The clock of one node, which outlives its incarnations: virtual time plus its drift and its jumps. */
final class SimulatedClock implements RingTime {

    private static final long PER_MILLE = 1000;

    private final SimulatedScheduling scheduling;

    private final List<SimulatedNode.SimulatedAlarm> alarms = new ArrayList<>();
    private Function<Runnable, SimulatedNode.SimulatedAlarm> newAlarm;
    private long aheadNs;
    private int fasterPerMille;

    SimulatedClock(final SimulatedScheduling scheduling) {
        this.scheduling = scheduling;
    }

    /** From now on alarms belong to a new incarnation. */
    void attach(final Function<Runnable, SimulatedNode.SimulatedAlarm> makeAlarm) {
        newAlarm = makeAlarm;
    }

    /** Forgets the alarms of an incarnation that has ended. */
    void detach() {
        alarms.clear();
    }

    /** Moves the clock ahead. A negative jump has no effect, since only wall clocks go back. */
    void jump(final long byNs) {
        if (byNs > 0) {
            aheadNs += byNs;
            List.copyOf(alarms).forEach(SimulatedNode.SimulatedAlarm::reschedule);
        }
    }

    @Override
    public long nowNs() {
        return scheduling.nowNs() + scheduling.nowNs() * fasterPerMille / PER_MILLE + aheadNs;
    }

    /** Lets the clock run faster than virtual time. Called before the node first starts. */
    void drift(final int newFasterPerMille) {
        fasterPerMille = newFasterPerMille;
    }

    /** The virtual time at which this clock has reached {@code atNs}, unless it jumps; the present one if it has. */
    long virtualNs(final long atNs) {
        if (atNs <= nowNs()) {
            return scheduling.nowNs();
        }
        return -Math.floorDiv((aheadNs - atNs) * PER_MILLE, PER_MILLE + fasterPerMille);
    }

    @Override
    public Alarm alarm(final Runnable onDue) {
        final SimulatedNode.SimulatedAlarm alarm = newAlarm.apply(onDue);
        alarms.add(alarm);
        return alarm;
    }
}
