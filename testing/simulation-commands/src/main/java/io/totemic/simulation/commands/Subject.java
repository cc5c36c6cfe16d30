/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import io.totemic.simulation.Simulation;
import io.totemic.simulation.SimulationOptions;
import io.totemic.simulation.histories.HistoryKind;
import io.totemic.simulation.histories.HistoryRunner;
import io.totemic.simulation.histories.Variation;
import io.totemic.simulation.schedule.FaultProfile;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** What {@code totemic explore} runs seeds of: a kind of history, or a fault profile of {@code totemic simulate}. */
interface Subject {
    /** The simulators of one thread. */
    final class Bench implements AutoCloseable {
        private HistoryRunner histories;
        private Simulation simulation;

        private HistoryRunner histories() {
            histories = histories == null ? new HistoryRunner() : histories;
            return histories;
        }

        private Simulation simulation() {
            simulation = simulation == null || simulation.isBroken() ? new Simulation() : simulation;
            return simulation;
        }

        /** Runs a seed. An exception counts as a violation. */
        List<String> violationsOf(final Subject subject, final long seed) {
            try {
                return subject.run(this, seed);
            } catch (final RuntimeException | Error thrown) {
                // An interrupted run leaves its simulator unusable.
                histories = null;
                simulation = null;
                return List.of("Failure: " + thrown);
            }
        }

        @Override
        public void close() {
            if (histories != null) {
                histories.close();
            }
            if (simulation != null) {
                simulation.close();
            }
        }
    }

    /** Every kind of history, and every fault profile. */
    static List<Subject> all() {
        return Stream.<Subject>concat(
                        Arrays.stream(HistoryKind.values()).map(OfHistory::new),
                        FaultProfile.ALL.stream().map(OfProfile::new))
                .toList();
    }

    /** The name in options and reports. */
    String name();

    /** Its share of the time, unless the command line gives another. */
    int defaultWeight();

    /** Whether a run needs gigabytes of heap. */
    default boolean isLarge() {
        return false;
    }

    /** Runs this seed, and returns the violations. */
    List<String> run(Bench bench, long seed);

    /** Runs this seed on new simulators, as its replay command would, and returns the violations. */
    default List<String> replay(final long seed) {
        try (Bench fresh = new Bench()) {
            return fresh.violationsOf(this, seed);
        }
    }

    String replayCommand(long seed);

    /** Histories with settings that are drawn from each seed. */
    record OfHistory(HistoryKind kind) implements Subject {
        @Override
        public String name() {
            return kind.toString();
        }

        /** The histories with an operator have by far the most things that can go wrong together. */
        @Override
        public int defaultWeight() {
            return switch (kind) {
                case APPLICATION, PEOPLE -> 24;
                default -> 2;
            };
        }

        @Override
        public boolean isLarge() {
            return kind == HistoryKind.LARGE_MAP || kind == HistoryKind.LARGE_LOCK_TABLE;
        }

        @Override
        public List<String> run(final Bench bench, final long seed) {
            return bench.histories()
                    .run(kind, seed, Variation.drawn(kind, seed, OptionalInt.empty()))
                    .violations();
        }

        @Override
        public String replayCommand(final long seed) {
            return (isLarge() ? "TOTEMIC_JAVA_OPTS=-Xmx4g " : "") + "./totemic histories " + kind + " --from " + seed
                    + " --seeds 1 --log";
        }
    }

    /** Runs of the protocol on three to seven nodes. */
    record OfProfile(FaultProfile profile) implements Subject {
        private static final List<Integer> NODES = List.of(3, 4, 5, 5, 7);

        @Override
        public String name() {
            return "faults:" + profile.name();
        }

        /** The moments in which one formation of a ring overtakes another last only microseconds. */
        @Override
        public int defaultWeight() {
            return profile.equals(FaultProfile.OVERLAPS) ? 6 : 1;
        }

        private SimulationOptions optionsOf(final long seed) {
            return new SimulationOptions(
                    NODES.get(Math.floorMod(seed, NODES.size())), SimulationOptions.DEFAULT.durationNs(), profile);
        }

        @Override
        public List<String> run(final Bench bench, final long seed) {
            return bench.simulation().run(optionsOf(seed).scenario(seed)).violations();
        }

        @Override
        public String replayCommand(final long seed) {
            return SimulationReport.replayCommand(optionsOf(seed), seed);
        }
    }
}
