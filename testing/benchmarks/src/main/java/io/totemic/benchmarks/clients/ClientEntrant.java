/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.benchmarks.harness.Baseline;
import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Side;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Three servers, and a JVM with their clients. */
final class ClientEntrant implements Entrant {
    /** After a start, the servers elect a leader or form a ring within this time. */
    private static final long SETTLE_S = 5;

    private final Setup setup;
    private final Supplier<Cluster> newCluster;
    private final List<String> servers;
    private Optional<Path> otherBuild = Optional.empty();
    private Cluster cluster;
    private NodeProcess load;

    ClientEntrant(final Setup setup, final Supplier<Cluster> newCluster, final List<String> servers) {
        this.setup = setup;
        this.newCluster = newCluster;
        this.servers = servers;
    }

    /** With the clients of the build in that directory. */
    ClientEntrant ofBuild(final Path home) {
        otherBuild = Optional.of(home);
        return this;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        cluster = newCluster.get();
        Credentials.create(cluster.directory());
        Cluster.nodes(servers.size()).forEach(cluster::startNode);
        if (setup == Setup.TOTEMIC) {
            cluster.awaitRing();
        }
        final List<String> command =
                Commands.java("-Xms1g", "-Xmx1g", "-Xmn256m", ClientLoad.class.getName(), setup.name());
        command.addAll(servers);
        load = new NodeProcess(
                servers.size() + 1,
                otherBuild.map(home -> Commands.withClassesOf(home, command)).orElse(command),
                cluster.directory());
        TimeUnit.SECONDS.sleep(SETTLE_S);
    }

    /** Replaces its clients with those for these calls. They stay connected between the turns. */
    Side<Double> connect(final Calls calls) throws InterruptedException {
        for (final NodeProcess server : cluster.processes()) {
            ScenarioFailure.unless(server.isAlive(), "a server has ended" + server.lastOutput());
        }
        load.ask("CLOSE", "CLOSED");
        load.ask("OPEN " + calls, "OPENED");
        return new Side<>(
                otherBuild.isPresent() ? Baseline.NAME : setup.label,
                Stream.concat(cluster.processes().stream(), Stream.of(load))
                        .map(NodeProcess::pid)
                        .toList(),
                seconds -> Double.parseDouble(load.ask("RUN " + calls + " " + Math.round(seconds * 1e3), "RATE")
                        .text(0)));
    }

    @Override
    public void stop() {
        if (load != null) {
            load.beginToKill();
        }
        if (cluster != null) {
            cluster.close();
        }
    }
}
