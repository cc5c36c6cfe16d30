/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Baseline;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.benchmarks.turns.WarmUp;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The headline benchmark. */
@Command(
        name = "everyday",
        description =
                "The blocking calls of an application beside Hazelcast and ZooKeeper, on an idle host and while the"
                        + " application computes. Each node is a process. Needs root.")
public final class EverydayCommand extends Scenario {
    private enum Host {
        IDLE,
        BUSY
    }

    @Option(
            names = "--systems",
            split = ",",
            description = "Of ${COMPLETION-CANDIDATES}; by default all. The first is compared with the others.")
    private List<Product> products = List.of(Product.values());

    @Option(names = "--rows", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all before PERMIT.")
    private List<Work> rows = Stream.of(Work.values()).filter(Work::isEveryday).toList();

    @Option(names = "--hosts", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default both.")
    private List<Host> hosts = List.of(Host.values());

    @Option(
            names = "--rounds",
            defaultValue = "6",
            description = "Pairs of turns for each row and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "0.5", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "240",
            description = "Most seconds of load on each system before the first row; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--baseline",
            paramLabel = "COMMIT|TREE",
            description = "Another build of Totemic as a further peer.")
    private String baseline;

    @Option(
            names = "--jvm-flag",
            paramLabel = "FLAG",
            description = "For the first system, such as -Dtotemic.callback-batch=0.")
    private List<String> flags = List.of();

    @Option(names = "--keep", description = "Keep the directories with the logs.")
    private boolean isKept;

    @Override
    protected String title() {
        return "Everyday calls: three processes of each system; calls a second";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        final Turns turns = new Turns(rounds, seconds, 0, report());
        final StringBuilder tables = new StringBuilder();
        try (Entrants entrants = new Entrants()) {
            final Map<Product, Applications> systems = new LinkedHashMap<>();
            final boolean hasSecondTable = products.indexOf(Product.IN_MEMORY) > 0;
            for (final Product product : products) {
                if (product != Product.IN_MEMORY || !hasSecondTable) {
                    systems.put(product, start(entrants, product, systems.isEmpty() ? flags : List.of()));
                }
            }
            final List<Applications> first = new ArrayList<>(systems.values());
            if (baseline != null) {
                final Path jar = Baseline.homeOf(baseline, Path.of("target", "benchmarks"))
                        .resolve("daemon/target/totemic.jar");
                first.add(start(
                        entrants,
                        new Applications.Setup(Baseline.NAME, products.get(0), List.of(jar), List.of(), isKept)));
            }
            tables.append(compare(turns, first, rows));
            if (hasSecondTable) {
                final Optional<Applications> peer = Optional.ofNullable(systems.get(Product.HAZELCAST));
                first.stream().filter(each -> !peer.equals(Optional.of(each))).forEach(entrants::stop);
                final Applications inMemory = start(entrants, Product.IN_MEMORY, List.of());
                tables.append(compare(
                        turns,
                        Stream.concat(Stream.of(inMemory), peer.stream()).toList(),
                        rows.stream().filter(Work::usesMaps).toList()));
            }
        } finally {
            System.out.println(tables);
        }
        for (final int files : List.of(1, Applications.NODES, 8 * Applications.NODES)) {
            report().figure(
                            "bare syncs of %d files at once: %,.0f a second in all",
                            files, BareSyncs.perSecond(files, 2));
        }
    }

    private Applications start(final Entrants entrants, final Product product, final List<String> further)
            throws IOException, InterruptedException {
        return start(entrants, new Applications.Setup(product.title, product, List.of(), further, isKept));
    }

    private Applications start(final Entrants entrants, final Applications.Setup setup)
            throws IOException, InterruptedException {
        final Applications system = entrants.start(new Applications(setup, report()));
        final boolean isWarm = WarmUp.run(system.pids(), warmUpS, () -> {
            for (final Work work : rows) {
                system.side(work, false).turn().take(seconds);
            }
        });
        report().say("%s: %s", setup.name(), isWarm ? "warm" : "its JVMs are still compiling");
        return system;
    }

    private String compare(final Turns turns, final List<Applications> systems, final List<Work> works)
            throws InterruptedException {
        final StringBuilder tables = new StringBuilder();
        for (final Host host : hosts) {
            final String title = host.name().toLowerCase(Locale.ROOT) + " host";
            final EverydayTable table = new EverydayTable(
                    title, systems.stream().map(Applications::name).toList());
            for (final Work work : works) {
                final List<Side<Applications.Result>> sides = systems.stream()
                        .map(system -> system.side(work, host == Host.BUSY))
                        .toList();
                table.row(work.title, turns.takeWarm(title + ", " + work.title, sides));
            }
            tables.append('\n').append(table);
        }
        for (final Applications system : systems) {
            system.check();
        }
        return tables.toString();
    }
}
