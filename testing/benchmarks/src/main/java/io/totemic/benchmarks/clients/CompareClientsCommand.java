/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.RivalTable;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.clients.KeeperRing;
import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keepers and etcd take turns. Each row compares Totemic with the setup of etcd that is best in it. */
@Command(name = "compare-clients", description = "Clients of three keepers beside etcd with jetcd: puts and locks.")
public final class CompareClientsCommand extends Scenario {
    private static final int PORTS_APART = 20;

    @Mixin
    private RingOptions options;

    @Option(names = "--etcd", defaultValue = "etcd", description = "The server of etcd; by default ${DEFAULT-VALUE}.")
    private String etcd;

    @Option(
            names = "--setups",
            split = ",",
            defaultValue = "TOTEMIC,ETCD_LEADER,ETCD_TRANSACTION,ETCD_SPREAD",
            description = "Who takes turns; by default ${DEFAULT-VALUE}.")
    private Set<Setup> setups;

    @Option(names = "--calls", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Calls> measured = List.of(Calls.values());

    @Option(names = "--baseline", paramLabel = "COMMIT", description = "Another build, in place of etcd.")
    private String commit;

    @Option(
            names = "--builds",
            defaultValue = "target/benchmarks",
            description = "Where that build is made and kept; by default ${DEFAULT-VALUE}.")
    private Path builds;

    @Option(
            names = "--seconds",
            defaultValue = "3",
            description = "How long each is measured; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "40",
            description = "Most seconds of load before that; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "How often each is measured; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Override
    protected String title() {
        return "Clients over TLS: 3 servers each, values of " + ClientLoad.VALUE_BYTES + " bytes, on disk";
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(rounds > 0 && seconds > 0, "--rounds and --seconds must be above 0");
        if (commit != null) {
            compareBuilds(Build.homeOf(commit, builds.toAbsolutePath()));
            return;
        }
        final List<String> peers = setups.stream()
                .filter(setup -> setup != Setup.TOTEMIC)
                .map(setup -> setup.label)
                .toList();
        if (!peers.isEmpty()) {
            final Commands.Output version = Commands.run(List.of(etcd, "--version"), Path.of("/"));
            ScenarioFailure.unless(
                    version.status() == 0, "install Debian's etcd-server, or give --etcd an absolute path");
            report().say("%s", version.text().lines().findFirst().orElse(etcd));
        }
        final Samples samples =
                Samples.take(setups.stream().map(this::entrantOf).toList(), rounds, Writer.nullWriter(), report());
        for (final Calls calls : measured) {
            setups.forEach(setup ->
                    report().row("%-44s %-42s %s", calls.label, setup.label, samples.of(setup.label, calls.label)));
        }
        if (!peers.isEmpty() && setups.contains(Setup.TOTEMIC)) {
            compare(samples, peers);
        }
    }

    private void compareBuilds(final Path home) throws IOException, InterruptedException {
        // A frozen ring keeps its ports.
        final RingOptions beside = RingOptions.of(
                "--port=" + (options.port() + PORTS_APART),
                "--http-port=" + (options.httpPort(1) + PORTS_APART),
                "--keep=" + options.isKept());
        final Entrant other = new ClientEntrant(
                        Setup.TOTEMIC,
                        () -> new KeeperRing(beside).ofBuild(home),
                        KeeperRing.servers(beside),
                        new Timing(warmUpS, seconds),
                        measured)
                .ofBuild(home);
        final Samples samples =
                Samples.take(List.of(entrantOf(Setup.TOTEMIC), other), rounds, Writer.nullWriter(), report());
        final RivalTable table = new RivalTable().of(samples, Setup.TOTEMIC.label, List.of(other.name()));
        for (final Calls calls : measured) {
            table.rate(calls.label, calls.label);
        }
        System.out.println("\n" + table);
    }

    private Entrant entrantOf(final Setup setup) {
        final Timing timing = new Timing(warmUpS, seconds);
        if (setup == Setup.TOTEMIC) {
            return new ClientEntrant(
                    setup, () -> new KeeperRing(options), KeeperRing.servers(options), timing, measured);
        }
        // Each server has two ports, and the keepers have the first ones.
        final int port = options.httpPort(1)
                + 2 * EtcdServers.NODES * (1 + List.copyOf(setups).indexOf(setup));
        return new ClientEntrant(
                setup,
                () -> new EtcdServers(etcd, port, options.isKept()),
                EtcdServers.servers(port),
                timing,
                measured);
    }

    private void compare(final Samples samples, final List<String> peers) {
        final RivalTable table = new RivalTable().of(samples, Setup.TOTEMIC.label, peers);
        for (final Calls calls : measured) {
            table.rate(calls.label, calls.label);
            final double ours = samples.of(Setup.TOTEMIC.label, calls.label).middle();
            final double theirs = samples.of(samples.best(peers, calls.label, true), calls.label)
                    .middle();
            report().claim(ours >= theirs, "%s: %.0f, at least etcd's %.0f", calls.label, ours, theirs);
        }
        System.out.println("\n" + table);
    }
}
