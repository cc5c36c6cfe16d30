/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A map on several JVMs, which are frozen between their turns. */
final class MapEntrant implements Entrant {
    static final String P50_US = ", p50 us";
    static final String P99_US = ", p99 us";

    /** A client for each key, so that all keys have a value. */
    static final Load FILL = new Load(Workload.WRITE, Load.Placement.LEADER, Registers.KEYS);

    private static final int MTU_BYTES = 1500;

    /** What an entrant does. Without a network it runs on the loopback interface, and needs no root. */
    record Plan(Optional<Network> network, int nodes, List<Load> loads, Timing timing, Report report) {}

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
    public String name() {
        return name;
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        hosts = plan.network.isPresent() ? plan.network.get().open(name, plan.nodes, MTU_BYTES) : Hosts.LOOPBACK;
        cluster = nodes.apply(hosts);
        cluster.form();
        measure(FILL);
        measureAll();
        cluster.setFrozen(true);
    }

    private void measureAll() throws InterruptedException {
        for (final Load load : plan.loads) {
            measure(load);
        }
    }

    @Override
    public void takeTurn(final BiConsumer<String, Double> figures) throws InterruptedException {
        cluster.setFrozen(false);
        cluster.awaitService();
        final List<Long> pids =
                cluster.processes().stream().map(NodeProcess::pid).toList();
        plan.report.say("warmed up for %.0f s", plan.timing.warmUp(pids, this::measureAll));
        for (final Load load : plan.loads) {
            final MapCluster.Measured measured = measure(load);
            figures.accept(load.toString(), measured.perSecond() / 1e3);
            figures.accept(load + P50_US, Histograms.micros(measured.latencies(), 50));
            figures.accept(load + P99_US, Histograms.micros(measured.latencies(), 99));
        }
        cluster.setFrozen(true);
    }

    private MapCluster.Measured measure(final Load load) throws InterruptedException {
        return cluster.measure(load, (long) (plan.timing.seconds() * 1e3));
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.claimLinearizable(plan.report);
            cluster.close();
            hosts.close();
        }
    }
}
