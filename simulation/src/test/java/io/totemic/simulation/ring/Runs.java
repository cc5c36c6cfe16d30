/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.RunRecord;
import io.totemic.simulation.Simulation;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Runs a schedule with many seeds. No run may violate a property. */
final class Runs {

    /** Number of seeds for a schedule that does not take long. */
    static final int SEEDS = 20;

    private final int nodes;
    private final Duration duration;
    private final TreeMap<String, String> totem = new TreeMap<>();
    private LinkConditions network = LinkConditions.CALM;
    private int seeds = SEEDS;

    private Runs(final int nodes, final Duration duration) {
        this.nodes = nodes;
        this.duration = duration;
    }

    /** Runs with this number of nodes. After {@code duration} everything is healed. */
    static Runs of(final int nodes, final Duration duration) {
        return new Runs(nodes, duration);
    }

    /** Sets the conditions of all links. */
    Runs on(final LinkConditions newNetwork) {
        network = newNetwork;
        return this;
    }

    /** Sets a key of section totem. */
    Runs with(final String key, final int value) {
        return with(key, Integer.toString(value));
    }

    Runs with(final String key, final String value) {
        totem.put(key, value);
        return this;
    }

    /** Sets another number of seeds, for schedules that take long. */
    Runs seeds(final int newSeeds) {
        seeds = newSeeds;
        return this;
    }

    /** Runs {@code schedule} with each seed. */
    List<Run> of(final Schedule schedule) {
        return of(seed -> schedule);
    }

    /** Runs a schedule that depends on the seed. */
    List<Run> of(final IntFunction<Schedule> schedule) {
        final List<Run> runs = new ArrayList<>();
        try (Simulation simulation = new Simulation()) {
            for (int seed = 1; seed <= seeds; seed++) {
                final long number = seed;
                final Scenario scenario =
                        new Scenario(seed, nodes, duration.toNanos(), network, totem, 0, schedule.apply(seed));
                final RunRecord record = simulation.record(scenario);
                runs.add(new Run(number, record.trace()));
                assertThat(record.result().violations()).as("seed %d", seed).isEmpty();
            }
        }
        return runs;
    }

    /** A time since the start of the run. */
    static Duration at(final long ms) {
        return Duration.ofMillis(ms);
    }

    /** Starts all nodes at once. */
    static Schedule.Builder start(final int nodes) {
        final Schedule.Builder schedule = Schedule.builder();
        for (int node = 1; node <= nodes; node++) {
            schedule.start(node);
        }
        return schedule;
    }

    /** The same; then, at this interval, one node after another sends some messages. */
    static Schedule.Builder traffic(
            final int nodes, final Duration from, final Duration to, final Duration interval, final int messages) {
        return send(start(nodes), nodes, from, to, interval, messages);
    }

    /**
     * Starts all nodes at once, with disks that are never slow, for tests that do not examine how long a ring takes to
     * form.
     */
    static Schedule.Builder startOnFastDisks(final int nodes) {
        final Schedule.Builder schedule = Schedule.builder();
        for (int node = 1; node <= nodes; node++) {
            // Before the start, since that causes the first write.
            schedule.slowDisk(node, Duration.ofMillis(1)).start(node);
        }
        return schedule;
    }

    /** At this interval, one of the nodes 1 to {@code nodes} after another sends some messages. */
    static Schedule.Builder send(
            final Schedule.Builder schedule,
            final int nodes,
            final Duration from,
            final Duration to,
            final Duration interval,
            final int messages) {
        int sender = 0;
        for (Duration at = from; at.compareTo(to) < 0; at = at.plus(interval)) {
            schedule.at(at).send(1 + sender, messages, 2_000);
            sender = (sender + 1) % nodes;
        }
        return schedule;
    }
}
