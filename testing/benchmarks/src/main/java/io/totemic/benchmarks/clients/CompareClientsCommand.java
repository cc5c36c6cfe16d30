/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.benchmarks.harness.Baseline;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.RivalTable;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.clients.KeeperRing;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keepers and etcd take turns. Each row compares Totemic with the setup of etcd that is best in it. */
@Command(name = "compare-clients", description = "Clients of three keepers beside etcd with jetcd: puts and locks.")
public final class CompareClientsCommand extends Scenario {
    private static final int PORTS_APART = 20;
    private static final Figure<Double> RATE = Figure.rate(Double::doubleValue);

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

    @Option(names = "--baseline", paramLabel = "COMMIT|TREE", description = "Another build, in place of etcd.")
    private String commit;

    @Option(
            names = "--builds",
            defaultValue = "target/benchmarks",
            description = "Where that build is made and kept; by default ${DEFAULT-VALUE}.")
    private Path builds;

    @Option(names = "--seconds", defaultValue = "0.5", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "90",
            description = "Most seconds of load on JVMs before each case; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--rounds",
            defaultValue = "20",
            description = "Pairs of turns for each case and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Override
    protected String title() {
        return "Clients over TLS: 3 servers each, values of 100 bytes unless stated, on disk";
    }

    @Override
    protected void run() throws Exception {
        final Turns turns = new Turns(rounds, seconds, warmUpS, report());
        final List<ClientEntrant> all = commit == null ? chosenSetups() : bothBuilds();
        final boolean isCompared = commit != null || (setups.size() > 1 && setups.contains(Setup.TOTEMIC));
        final RivalTable table = new RivalTable();
        try (Entrants entrants = new Entrants()) {
            for (final ClientEntrant each : all) {
                entrants.start(each);
            }
            for (final Calls calls : measured) {
                final Samples<Double> samples = measure(turns, all, calls);
                if (isCompared) {
                    table.row(calls.label, samples, RATE);
                }
                if (isCompared && commit == null) {
                    turns.claimAtLeast(1, samples.ratios(RATE), calls.label + ", relative to etcd");
                }
            }
        }
        if (isCompared) {
            System.out.println("\n" + table);
        }
    }

    private Samples<Double> measure(final Turns turns, final List<ClientEntrant> all, final Calls calls)
            throws InterruptedException {
        final List<Side<Double>> sides = new ArrayList<>();
        for (final ClientEntrant each : all) {
            sides.add(each.connect(calls));
        }
        final Samples<Double> samples = turns.take(calls.label, sides);
        for (int side = 0; side < sides.size(); side++) {
            report().figure("%s: %s", sides.get(side).name(), Median.of(samples.of(side), RATE.value()));
        }
        return samples;
    }

    /** Totemic comes first. */
    private List<ClientEntrant> chosenSetups() throws InterruptedException {
        if (setups.stream().anyMatch(setup -> setup != Setup.TOTEMIC)) {
            report().say("%s", EtcdServers.versionOf(etcd));
        }
        return setups.stream().sorted().map(this::entrantOf).toList();
    }

    private List<ClientEntrant> bothBuilds() throws IOException, InterruptedException {
        final Path home = Baseline.homeOf(commit, builds);
        final RingOptions beside = RingOptions.of(
                "--port=" + (options.port() + PORTS_APART),
                "--http-port=" + (options.httpPort(1) + PORTS_APART),
                "--keep=" + options.isKept());
        return List.of(
                entrantOf(Setup.TOTEMIC),
                new ClientEntrant(Setup.TOTEMIC, () -> new KeeperRing(beside).ofBuild(home), KeeperRing.servers(beside))
                        .ofBuild(home));
    }

    private ClientEntrant entrantOf(final Setup setup) {
        if (setup == Setup.TOTEMIC) {
            return new ClientEntrant(setup, () -> new KeeperRing(options), KeeperRing.servers(options));
        }
        // Each server has two ports, and the keepers have the first ones.
        final int port = options.httpPort(1)
                + 2 * EtcdServers.NODES * (1 + List.copyOf(setups).indexOf(setup));
        return new ClientEntrant(setup, () -> new EtcdServers(etcd, port, options.isKept()), EtcdServers.servers(port));
    }
}
