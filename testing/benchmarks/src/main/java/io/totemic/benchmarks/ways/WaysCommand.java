/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.clients.KeeperRing;
import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows which service is slow through which way in. It has no peer. */
@Command(
        name = "ways",
        description = "Maps, locks, queues, topics and transactions from a node, an actor, clients and the command.")
public final class WaysCommand extends Scenario {

    private static final int PORTS_APART = 20;
    private static final int COMMANDS_AT_ONCE = 4;

    @Mixin
    private RingOptions options;

    @Option(names = "--ways", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Way> ways = List.of(Way.values());

    @Option(names = "--services", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Service> services = List.of(Service.values());

    @Option(
            names = "--bytes",
            split = ",",
            defaultValue = "100,7000,100000",
            description = "Sizes of values; by default ${DEFAULT-VALUE}.")
    private List<Integer> sizes;

    @Option(names = "--seconds", defaultValue = "0.4", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(names = "--rounds", defaultValue = "3", description = "Turns that count; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            defaultValue = "4",
            description = "Rounds before those that count; by default ${DEFAULT-VALUE}.")
    private int warmUpRounds;

    private final ForkJoinPool threads = new ForkJoinPool(COMMANDS_AT_ONCE);
    private Path directory;
    private NodeProcess java;
    private NodeProcess python;

    @Override
    protected String title() {
        return "Calls a second through each way in: 3 nodes in one JVM, or clients of 3 keepers over TLS";
    }

    @Override
    protected void run() throws Exception {
        try (KeeperRing ring = new KeeperRing(options)) {
            directory = ring.directory();
            Credentials.create(directory);
            ring.nodes().forEach(ring::startNode);
            ring.awaitRing();
            final List<String> servers = KeeperRing.servers(options);
            final List<String> command = Commands.java(
                    "-Xms2g", "-Xmx2g", "-Xmn512m", JavaCallers.class.getName(), "" + (options.port() + PORTS_APART));
            command.addAll(servers);
            java = new NodeProcess(4, command, directory);
            python = new NodeProcess(5, Commands.python(Build.currentHome(), "callers.py", servers), directory);
            try {
                warmUp();
                System.out.println("\n" + measure());
            } finally {
                java.beginToKill();
                python.beginToKill();
            }
            report().claim(ring.exceptions().isEmpty(), "no keeper has logged an exception %s", ring.exceptions());
        }
    }

    private List<Load> loads() {
        return services.stream()
                .flatMap(service -> (service.hasSizes() ? sizes.stream() : Stream.of(0))
                        .flatMap(bytes ->
                                Stream.of(1, Load.CALLERS_MAX).map(callers -> new Load(service, bytes, callers))))
                .toList();
    }

    private void warmUp() throws InterruptedException {
        for (int round = 0; round < warmUpRounds; round++) {
            for (final Load load : loads()) {
                for (final Way way : ways) {
                    if (way != Way.COMMAND && way.offers(load.service())) {
                        takeTurn(way, load);
                    }
                }
            }
        }
    }

    private Table measure() throws InterruptedException {
        final Table table = new Table()
                .row(Stream.concat(
                                Stream.of("call", "bytes", "callers"),
                                ways.stream().map(way -> way.label))
                        .toList());
        for (final Load load : loads()) {
            final List<String> cells =
                    new ArrayList<>(List.of(load.service().label, "" + load.bytes(), "" + load.callers()));
            for (final Way way : ways) {
                cells.add(way.offers(load.service()) ? medianRate(way, load) : "");
            }
            table.row(cells);
        }
        return table;
    }

    private String medianRate(final Way way, final Load load) throws InterruptedException {
        final List<Double> rates = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            rates.add(takeTurn(way, load));
        }
        final double rate = Median.of(rates, Double::doubleValue).middle();
        return String.format(Locale.ROOT, rate < 10 ? "%.1f" : "%.0f", rate);
    }

    private double takeTurn(final Way way, final Load load) throws InterruptedException {
        if (way == Way.COMMAND) {
            // Each call is a JVM, so a few of them use up the cores.
            return new Load(load.service(), load.bytes(), Math.min(load.callers(), COMMANDS_AT_ONCE))
                    .rateOfThreads(Duration.ZERO, threads, caller -> runCommand(load, caller));
        }
        final NodeProcess callers = way == Way.PYTHON ? python : java;
        return Double.parseDouble(
                callers.ask(load.asCommand(way, seconds), "RATE").text(0));
    }

    private void runCommand(final Load load, final int caller) throws InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                "env",
                "TOTEMIC_SERVERS=" + String.join(",", KeeperRing.servers(options)),
                "TOTEMIC_TOKEN_FILE=" + Credentials.TOKEN,
                "TOTEMIC_CA_FILE=" + Credentials.CERTIFICATE,
                Build.currentHome().resolve("totemic").toString()));
        command.addAll(
                load.service() == Service.LOCK
                        ? List.of("lock", "shell-" + caller, "--", "true")
                        : List.of("data", "put", "shell-map", "key-" + caller, "v".repeat(load.bytes())));
        final Commands.Output output = Commands.run(command, directory);
        ScenarioFailure.unless(output.status() == 0, "a command has failed: " + output.text());
    }
}
