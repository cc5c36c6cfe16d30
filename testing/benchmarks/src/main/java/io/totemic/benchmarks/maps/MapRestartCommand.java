/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.turns.Timing;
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
    private static final Timing WARM_UP = new Timing(90, 2);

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
            cluster.form();
            cluster.measure(MapEntrant.FILL, 1_000);
            final List<Long> pids =
                    cluster.processes().stream().map(NodeProcess::pid).toList();
            WARM_UP.warmUp(pids, () -> cluster.measure(load, (long) (WARM_UP.seconds() * 1e3)));
            final double steady = cluster.measure(load, MEASURED_MS).perSecond();
            final List<Long> survivors = pids.subList(0, NODES - 1);
            final long compiledNs =
                    survivors.stream().mapToLong(ProcessFigures::compilingNs).sum();

            cluster.restartLast(load);
            final double after = cluster.measure(load, MEASURED_MS).perSecond();

            report().say("%.0f writes/s before, and %.0f after, which is %.0f %%", steady, after, 100 * after / steady);
            report().say(
                            "the other nodes have compiled for %.1f s, and the restarted one for %.1f s",
                            (survivors.stream()
                                                    .mapToLong(ProcessFigures::compilingNs)
                                                    .sum()
                                            - compiledNs)
                                    / 1e9,
                            ProcessFigures.compilingNs(cluster.process(NODES).pid()) / 1e9);
            cluster.claimLinearizable(report());
        }
    }
}
