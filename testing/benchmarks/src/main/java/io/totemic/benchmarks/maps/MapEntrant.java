/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A map on three JVMs, which are frozen between their turns. */
final class MapEntrant implements Entrant {
    /** A client for each key, so that all keys have a value. */
    private static final Load FILL = new Load(Workload.WRITE, Load.Placement.LEADER, Registers.KEYS);

    /** What an entrant does. */
    record Plan(Network network, List<Load> loads, Timing timing, Report report) {}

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
        hosts = plan.network.open(name);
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
            figures.accept(load.toString(), measure(load) / 1e3);
        }
        cluster.setFrozen(true);
    }

    private double measure(final Load load) throws InterruptedException {
        return cluster.measure(load, (long) (plan.timing.seconds() * 1e3)).perSecond();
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
