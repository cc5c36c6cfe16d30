/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Side;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** A map on several JVMs. */
final class MapEntrant implements Entrant {
    /** A client for each key, so that all keys have a value. */
    static final Load FILL = new Load(Workload.WRITE, Load.Placement.LEADER, Registers.KEYS);

    private static final int MTU_BYTES = 1500;
    private static final long FILL_MS = 1_000;

    /** Where an entrant runs. Without a network it runs on the loopback interface, and needs no root. */
    record Plan(Optional<Network> network, int nodes, Report report) {}

    /** The result of a turn. */
    record Result(double perSecond, double p50Micros, double p99Micros) {}

    private final String name;
    private final Plan plan;
    private final Function<Hosts, MapCluster> nodes;
    private Hosts hosts;
    private MapCluster cluster;

    MapEntrant(final String name, final Plan plan, final Function<Hosts, MapCluster> nodes) {
        this.name = name;
        this.plan = plan;
        this.nodes = nodes;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        hosts = plan.network.isPresent() ? plan.network.get().open(name, plan.nodes, MTU_BYTES) : Hosts.LOOPBACK;
        cluster = nodes.apply(hosts);
        cluster.form();
        cluster.measure(FILL, FILL_MS);
    }

    Side<Result> side(final Load load) {
        return new Side<>(
                name, cluster.processes().stream().map(NodeProcess::pid).toList(), seconds -> {
                    final MapCluster.Measured measured = cluster.measure(load, (long) (seconds * 1e3));
                    return new Result(
                            measured.perSecond(),
                            Histograms.micros(measured.latencies(), 50),
                            Histograms.micros(measured.latencies(), 99));
                });
    }

    @Override
    public void stop() {
        if (cluster != null) {
            cluster.claimLinearizable(plan.report);
            cluster.close();
            hosts.close();
        }
    }
}
