/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures {@code ReplicatedMap} and a map on jgroups-raft in turn, while both are up. */
@Command(
        name = "compare-maps",
        description = "A replicated map on three processes beside jgroups-raft: writes and linearizable reads of 1 to"
                + " 64 clients.")
public final class CompareMapsCommand extends Scenario {

    private static final List<String> SYSTEMS = List.of("totemic", "raft");
    private static final double MILLIS_PER_SECOND = 1e3;

    /** Each load comes so often in the warm-up, since code is compiled again when another load takes a new path. */
    private static final int WARM_UP_ROUNDS = 3;

    @Option(
            names = "--systems",
            split = ",",
            defaultValue = "totemic,raft",
            description = "By default ${DEFAULT-VALUE}.")
    private List<String> systems;

    @Option(
            names = "--workloads",
            split = ",",
            defaultValue = "WRITE,READ,MIXED",
            description = "Of ${COMPLETION-CANDIDATES}; by default ${DEFAULT-VALUE}.")
    private List<Workload> workloads;

    @Option(
            names = "--placements",
            split = ",",
            defaultValue = "SPREAD,LEADER",
            description = "Where the clients are; by default ${DEFAULT-VALUE}.")
    private List<Load.Placement> placements;

    @Option(
            names = "--clients",
            split = ",",
            defaultValue = "1,4,16,64",
            description = "Clients on all nodes together; by default ${DEFAULT-VALUE}.")
    private List<Integer> clients;

    @Option(
            names = "--seconds",
            defaultValue = "0.6",
            description = "How long each is measured; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "40",
            description = "Seconds of load on each system before; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "How often each is measured; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--port",
            defaultValue = "5605",
            description = "UDP and TCP port of all nodes; by default ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--durable", description = "Both answer a write when a majority has synced it to disk.")
    private boolean isDurable;

    @Option(names = "--keep", description = "Keep the directories with the logs.")
    private boolean isKept;

    private final List<MapCluster> clusters = new ArrayList<>();

    @Override
    protected String title() {
        return "Maps: 3 processes each, " + Registers.KEYS + " keys with values of " + Registers.VALUE_BYTES
                + " bytes, " + (isDurable ? "on disk" : "in memory");
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(SYSTEMS.containsAll(systems), "--systems is " + systems + ", must be of " + SYSTEMS);
        ScenarioFailure.unless(
                clients.stream().allMatch(count -> count >= 1 && count <= Registers.KEYS),
                "--clients is " + clients + ", each must be 1.." + Registers.KEYS);
        ScenarioFailure.unless(rounds > 0 && seconds > 0, "--rounds and --seconds must be above 0");
        final List<Load> loads = new ArrayList<>();
        for (final Workload workload : workloads) {
            for (final Load.Placement placement : placements) {
                clients.forEach(count -> loads.add(new Load(workload, placement, count)));
            }
        }
        try {
            for (final String system : systems) {
                final MapCluster cluster = new MapCluster(
                        Hosts.LOOPBACK, system, List.of("--port=" + port, "--durable=" + isDurable), isKept);
                clusters.add(cluster);
                cluster.form();
                warmUp(cluster, loads);
            }
            compare(loads);
            clusters.forEach(cluster -> cluster.claimLinearizable(report()));
        } finally {
            clusters.forEach(MapCluster::close);
        }
    }

    private void warmUp(final MapCluster cluster, final List<Load> loads) throws InterruptedException {
        report().say("warming up %s", cluster.system());
        // A client for each key, so that all keys have a value.
        cluster.measure(new Load(Workload.WRITE, Load.Placement.LEADER, Registers.KEYS), (long) MILLIS_PER_SECOND);
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (final Load load : loads) {
                cluster.measure(load, (long) (warmUpS * MILLIS_PER_SECOND / WARM_UP_ROUNDS / loads.size()));
            }
        }
    }

    private void compare(final List<Load> loads) throws InterruptedException {
        record Cell(Load load, MapCluster cluster) {}
        final Map<Cell, List<MapCluster.Measured>> runs = new HashMap<>();
        for (int round = 1; round <= rounds; round++) {
            report().say("round %d", round);
            for (final Load load : loads) {
                for (final MapCluster cluster : clusters) {
                    runs.computeIfAbsent(new Cell(load, cluster), cell -> new ArrayList<>())
                            .add(cluster.measure(load, (long) (seconds * MILLIS_PER_SECOND)));
                }
            }
        }
        final List<String> head = new ArrayList<>(List.of("calls, clients"));
        systems.forEach(system -> head.addAll(List.of(system + " calls/s", "p50 us", "p99 us")));
        final Table table = new Table().row(head);
        for (final Load load : loads) {
            final List<String> row = new ArrayList<>(List.of(load.toString()));
            for (final MapCluster cluster : clusters) {
                final List<MapCluster.Measured> all = runs.get(new Cell(load, cluster));
                row.addAll(List.of(
                        Median.of(all, MapCluster.Measured::perSecond).toString(), micros(all, 50), micros(all, 99)));
            }
            table.row(row);
        }
        System.out.println("\n" + table);
    }

    private static String micros(final List<MapCluster.Measured> runs, final double percentile) {
        return String.valueOf(Math.round(Median.of(runs, run -> Histograms.micros(run.latencies(), percentile))
                .middle()));
    }
}
