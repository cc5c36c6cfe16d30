/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The state directories that other clusters with the same application have left: trial runs, and whole clusters. */
final class OtherClusters {
    /** So much later than a history they have run, which makes their rings the younger ones. */
    static final Duration LATER = Duration.ofDays(1);

    private static final Duration RUN = Duration.ofSeconds(3);

    private record Directory(SortedMap<String, byte[]> files, boolean isOfTrialRun) {}

    private final Map<Integer, List<Directory>> directories = new TreeMap<>();

    /** Runs them, with this name and with another one. */
    OtherClusters(final DrivenSimulation simulation, final ClusterSettings settings, final String name) {
        int number = 0;
        for (final String each : List.of(name, "staging")) {
            run(
                    simulation,
                    settings,
                    ClusterFile.of(
                            each,
                            IntStream.range(0, settings.nodes()).map(node -> 1).toArray()),
                    ++number);
            for (int node = 1; node <= settings.nodes(); node++) {
                run(simulation, settings, ClusterFile.of(each).with(node, 1), ++number);
            }
        }
    }

    private void run(
            final DrivenSimulation simulation,
            final ClusterSettings settings,
            final ClusterFile file,
            final int number) {
        final SimulatedCluster cluster = new SeedRun(simulation, number, settings).cluster();
        final Tenants tenants = new Tenants(cluster, "foreign");
        final int first = file.votes().firstKey();
        for (final int node : file.nodes()) {
            cluster.host(node).skip(LATER.minusMinutes(10L * number));
            cluster.host(node).edit(file.with(first, 2).config());
            cluster.start(node);
        }
        // A reload gives their rosters and nodelists higher numbers than a new cluster has.
        cluster.awaitOneRing().runFor(RUN);
        file.nodes().forEach(node -> cluster.host(node).edit(file.config()));
        cluster.act(new Action.Reload(NodeId.of(first))).runFor(RUN);
        cluster.runUntil("another cluster has written", () -> tenants.keys() > 0, RUN);
        for (final int node : file.nodes()) {
            directories
                    .computeIfAbsent(node, any -> new ArrayList<>())
                    .add(new Directory(
                            cluster.host(node).copyDirectory(), file.nodes().size() == 1));
        }
    }

    /** The directory of this node in one of them. */
    SortedMap<String, byte[]> directoryOf(final int node, final boolean withTrialRuns, final SplittableRandom random) {
        final List<Directory> all = directories.get(node).stream()
                .filter(each -> withTrialRuns || !each.isOfTrialRun)
                .toList();
        return new TreeMap<>(all.get(random.nextInt(all.size())).files);
    }
}
