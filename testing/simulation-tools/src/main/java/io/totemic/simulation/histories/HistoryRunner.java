/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.SimulatedQuorumDevice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Runs histories of any kind, one after another. It may be used only by the thread that has created it. */
public final class HistoryRunner implements AutoCloseable {
    private record Preparation(HistoryKind kind, int nodes) {}

    private final DrivenSimulation simulation = new DrivenSimulation();
    private final Map<Preparation, Function<SimulatedCluster, History>> prepared = new HashMap<>();

    /** The outcome depends only on the arguments. */
    public Histories.Outcome run(final HistoryKind kind, final long seed, final Variation variation) {
        final Function<SimulatedCluster, History> begin = prepared.computeIfAbsent(
                new Preparation(kind, variation.nodes()),
                first -> kind.prepare(simulation, ClusterSettings.withShortTimeouts(first.nodes, new TreeMap<>())));
        final SeedRun run =
                new SeedRun(simulation, seed, ClusterSettings.withShortTimeouts(variation.nodes(), variation.keys()));
        if (variation.hasDevice()) {
            SimulatedQuorumDevice.of(run.cluster());
        }
        final History history = begin.apply(run.cluster());
        history.vary(variation);
        final List<String> violations = new ArrayList<>();
        try {
            violations.addAll(history.run());
            run.finish();
        } catch (final AssertionError failure) {
            violations.add("Failure: " + failure.getMessage());
        }
        return new Histories.Outcome(seed, variation, violations, history.counts(), history.failOversNs());
    }

    @Override
    public void close() {
        simulation.close();
    }
}
