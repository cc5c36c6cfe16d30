/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Timing;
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
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Three servers, which are frozen between their turns, and a JVM whose clients exist only during a turn. */
final class ClientEntrant implements Entrant {
    /** After a start or a freeze, the servers elect a leader or form a ring within this time. */
    private static final long SETTLE_S = 5;

    private static final String OTHER_BUILD = "the other build";

    private final Setup setup;
    private final Supplier<Cluster> newCluster;
    private final List<String> servers;
    private final Timing timing;
    private final List<Calls> measured;
    private Optional<Path> otherBuild = Optional.empty();
    private Cluster cluster;
    private NodeProcess load;

    ClientEntrant(
            final Setup setup,
            final Supplier<Cluster> newCluster,
            final List<String> servers,
            final Timing timing,
            final List<Calls> measured) {
        this.setup = setup;
        this.newCluster = newCluster;
        this.servers = servers;
        this.timing = timing;
        this.measured = measured;
    }

    /** With the clients of the build in that directory. */
    ClientEntrant ofBuild(final Path home) {
        otherBuild = Optional.of(home);
        return this;
    }

    @Override
    public String name() {
        return otherBuild.isPresent() ? OTHER_BUILD : setup.label;
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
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
        takeTurn((figure, value) -> {});
    }

    @Override
    public void takeTurn(final BiConsumer<String, Double> figures) throws InterruptedException {
        cluster.setFrozen(false);
        TimeUnit.SECONDS.sleep(SETTLE_S);
        cluster.processes()
                .forEach(
                        server -> ScenarioFailure.unless(server.isAlive(), "a server has ended" + server.lastOutput()));
        final List<Long> pids = Stream.concat(cluster.processes().stream(), Stream.of(load))
                .map(NodeProcess::pid)
                .toList();
        for (final Calls calls : measured) {
            load.ask("OPEN " + calls, "OPENED");
            timing.warmUp(pids, () -> measure(calls));
            figures.accept(calls.label, measure(calls));
            load.ask("CLOSE", "CLOSED");
        }
        cluster.setFrozen(true);
    }

    private double measure(final Calls calls) throws InterruptedException {
        return Double.parseDouble(load.ask("RUN " + calls + " " + Math.round(timing.seconds() * 1e3), "RATE")
                .text(0));
    }

    @Override
    public void close() {
        if (load != null) {
            load.beginToKill();
        }
        if (cluster != null) {
            cluster.close();
        }
    }
}
