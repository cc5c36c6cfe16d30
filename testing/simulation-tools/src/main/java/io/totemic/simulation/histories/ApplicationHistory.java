/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.config.ClusterConfig;
import io.totemic.map.MapSettings;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.application.ApplicationRun;
import io.totemic.simulation.application.Surroundings;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs an {@link ApplicationRun} with the settings that all histories vary. */
final class ApplicationHistory implements History {
    private final SimulatedCluster cluster;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final ApplicationRun.Scope scope;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    ApplicationHistory(final SimulatedCluster cluster, final ApplicationRun.Scope scope) {
        this.scope = scope;
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        final ApplicationRun run = new ApplicationRun(
                cluster,
                new Surroundings(
                        this::fileOf,
                        Duration.ofMillis(variation.silenceMs()),
                        variation.applyTo(MapSettings.of(String.class, String.class)),
                        new SideFaults(cluster, variation)::step),
                scope);
        final List<String> violations = run.run().stream().toList();
        counts.putAll(run.counts());
        return violations;
    }

    private ClusterConfig fileOf(final NodeSet nodes, final Duration consensusExtension) {
        return Replacement.fileOf(nodes.asList().stream().map(NodeId::value).toList())
                .config(variation, consensusExtension, Variation.hasLongFrames(cluster.seed()));
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }
}
