/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.turns.WarmUp;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Scenario;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** How much of its rate a map keeps while the JVM of a restarted node is cold, and the others compile again. */
@Command(
        name = "map-restart",
        description = "The write rate of a map on three processes, before and after one of them is restarted.")
public final class MapRestartCommand extends Scenario {

    private static final int NODES = 3;
    private static final long MEASURED_MS = 10_000;
    private static final double WARM_UP_S = 90;

    @Option(
            names = "--placement",
            defaultValue = "LEADER",
            description = "Of the 64 clients; by default ${DEFAULT-VALUE}.")
    private Load.Placement placement;

    @Option(
            names = "--totemic",
            split = ",",
            paramLabel = "OPTION",
            description = "Of the map: direct, durable or majority.")
    private List<String> mapOptions = List.of();

    @Option(
            names = "--port",
            defaultValue = "5605",
            description = "UDP port of all nodes; by default ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--jvm-flags", split = " ", paramLabel = "FLAG", description = "Further flags for the nodes.")
    private List<String> jvmFlags = List.of();

    @Option(names = "--own-core", description = "Run the restarted node on one core, and the others on another.")
    private boolean hasOwnCore;

    @Override
    protected String title() {
        return "Writes to a map in the ten seconds after the restart of a node";
    }

    @Override
    protected void run() throws Exception {
        final Load load = new Load(Workload.WRITE, placement, 64);
        final List<String> arguments = Stream.concat(Stream.of("port=" + port), mapOptions.stream())
                .map("--"::concat)
                .toList();
        try (MapCluster cluster = new MapCluster(Hosts.LOOPBACK, NODES, "totemic", arguments, false)) {
            cluster.launchBy(this::pinning, jvmFlags);
            cluster.form();
            cluster.measure(MapEntrant.FILL, 1_000);
            final double before = warmRate(cluster, load);
            final double compiledS = compilingS(cluster, 1) + compilingS(cluster, 2);
            cluster.restartLast(load);
            final double after = cluster.measure(load, MEASURED_MS).perSecond();
            report().say(
                            "the other nodes have compiled for %.1f s, and the restarted one for %.1f s",
                            compilingS(cluster, 1) + compilingS(cluster, 2) - compiledS, compilingS(cluster, NODES));
            // A slow spell of the machine before the restart would flatter the result.
            final double later = warmRate(cluster, load);
            report().say(
                            "%.0f writes/s before, %.0f after, and %.0f when warm again: %.0f %% of the steady rate",
                            before, after, later, 100 * after / Math.max(before, later));
            cluster.claimLinearizable(report());
        }
    }

    private static double warmRate(final MapCluster cluster, final Load load) throws InterruptedException {
        final List<Long> pids =
                cluster.processes().stream().map(NodeProcess::pid).toList();
        WarmUp.run(pids, WARM_UP_S, () -> cluster.measure(load, 2_000));
        return cluster.measure(load, MEASURED_MS).perSecond();
    }

    private static double compilingS(final MapCluster cluster, final int node) {
        return ProcessFigures.compilingNs(cluster.process(node).pid()) / 1e9;
    }

    private List<String> pinning(final int node) {
        return hasOwnCore ? List.of("taskset", "--cpu-list", node == NODES ? "1" : "0") : List.of();
    }
}
