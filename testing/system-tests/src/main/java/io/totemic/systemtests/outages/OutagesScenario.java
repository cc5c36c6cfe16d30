/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Deadlines;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What the fault of one host of three costs a client on another, in Totemic and in etcd. */
@Command(
        name = "outages",
        description = "Kills, cuts off, freezes and pauses one host of three, spoils its link and its disk, and"
                + " measures how long another cannot write, and when a lock moves. Compares with etcd."
                + " Needs root, loop devices, ip, iptables, gcc and etcd.")
public final class OutagesScenario extends Scenario {
    /** A sick node is excluded after 4/3 of {@code silence}, then its lease ends, and one silence is to spare. */
    private static final double SICK_GAP_WITH_SILENCE_S = 3.0;

    private enum Column {
        SILENCE("silence: 900"),
        SHORT("timeouts: short"),
        DEFAULTS("defaults"),
        ETCD("etcd, its leader hit");

        private final String words;

        Column(final String words) {
            this.words = words;
        }

        List<String> totemicLines() {
            return this == DEFAULTS ? List.of() : List.of(words);
        }

        Deadlines deadlines() {
            return new Deadlines(TotemicService.configurationOf(Hosts.LOOPBACK, totemicLines()));
        }

        /** These run side by side, and the others alone. */
        boolean mostlyWaits() {
            return this == SHORT || this == DEFAULTS;
        }
    }

    @Option(
            names = "--columns",
            split = ",",
            defaultValue = "SILENCE,SHORT,DEFAULTS,ETCD",
            description = "By default ${DEFAULT-VALUE}.")
    private List<Column> columns;

    @Option(
            names = "--faults",
            split = ",",
            defaultValue = "KILL,CABLE,SEQUENCER_CABLE,FREEZE,PAUSE,LINK,LATE_LINK,LOST_DATA,HUNG_DISK,FULL_DISK",
            description = "By default ${DEFAULT-VALUE}.")
    private List<Fault> faults;

    @Option(names = "--repeats", defaultValue = "5", description = "Of each cell; by default ${DEFAULT-VALUE}.")
    private int repeats;

    @Option(names = "--table", paramLabel = "FILE", description = "Write the table to this file too, as Markdown.")
    private Path tableFile;

    @Option(names = "--keep", description = "Keep the directories with the logs.")
    private boolean isKept;

    private final Map<Column, List<Trial.Result>> results = new ConcurrentHashMap<>();

    /** Held while a JVM may start, which would distort the short outage after a kill in another column. */
    private final Object starts = new Object();

    @Override
    protected String title() {
        return "Outages: seconds without a confirmed write at a healthy node";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        ScenarioFailure.unless(repeats > 0, "--repeats must be above 0");
        if (columns.contains(Column.ETCD)) {
            EtcdService.requireInstalled();
        }
        final List<Callable<List<Trial.Result>>> sideBySide = new ArrayList<>();
        for (final Column column : columns) {
            if (column.mostlyWaits()) {
                sideBySide.add(() -> results.put(column, measure(column)));
            } else {
                results.put(column, measure(column));
            }
        }
        final ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (final Future<?> column : threads.invokeAll(sideBySide)) {
                column.get();
            }
        } finally {
            threads.shutdown();
        }
        final String table = table();
        System.out.println("\n" + table);
        if (tableFile != null) {
            Files.writeString(tableFile, table);
        }
        columns.stream().filter(column -> column != Column.ETCD).forEach(this::claim);
    }

    /** The faults that need other cables or disks have clusters of their own, so that these distort no other row. */
    private List<Trial.Result> measure(final Column column) throws IOException, InterruptedException {
        final List<Trial.Result> all = new ArrayList<>();
        for (final boolean isSickness : List.of(false, true)) {
            final List<Fault> some = faults.stream()
                    .filter(fault -> fault.isSickness() == isSickness)
                    .toList();
            if (!some.isEmpty()) {
                all.addAll(measure(column, some));
            }
        }
        return all;
    }

    private List<Trial.Result> measure(final Column column, final List<Fault> some)
            throws IOException, InterruptedException {
        try (Namespaces hosts = new Namespaces("totemic-outages-" + column, Service.NODES);
                Service service = column == Column.ETCD
                        ? new EtcdService(hosts, isKept)
                        : new TotemicService(hosts, column.totemicLines(), isKept)) {
            if (some.stream().anyMatch(Fault::needsDisks)) {
                service.mountDisks();
            }
            synchronized (starts) {
                Cluster.nodes(Service.NODES).forEach(service::startNode);
                service.awaitWhole(0);
            }
            final List<Trial.Result> all = new ArrayList<>();
            for (int number = 0; number < repeats * some.size(); number++) {
                final Fault fault = some.get(number % some.size());
                final Trial trial = new Trial(hosts, service, fault);
                if (fault == Fault.KILL) {
                    synchronized (starts) {
                        all.add(trial.run(number));
                    }
                } else {
                    all.add(trial.run(number));
                }
                final Trial.Result result = all.get(number);
                report().say(
                                "%-8s %-9s of node %d: %.2f s; lock %s; repair %.2f s; %d healthy singletons stopped",
                                column,
                                fault,
                                result.victim(),
                                result.gapS(),
                                result.lockS().isEmpty()
                                        ? "-"
                                        : String.format(
                                                Locale.ROOT,
                                                "%.2f s",
                                                result.lockS().getAsDouble()),
                                result.repairGapS(),
                                result.singletonStops());
            }
            return all;
        }
    }

    private String table() {
        final StringBuilder text = new StringBuilder(row(
                "fault of another host",
                column -> column.words.contains(":") ? "`" + column.words + "`" : column.words));
        text.append("|---".repeat(1 + columns.size())).append("|\n");
        faults.forEach(fault -> text.append(row(fault.words(), column -> cell(gaps(column, fault)))));
        return text
                + row(
                        "the repair of a cable, freeze or link",
                        column -> cell(of(column, Fault.CABLE, Fault.FREEZE, Fault.LINK)
                                .mapToDouble(Trial.Result::repairGapS)))
                + row("*its lock moves:* killed", column -> cell(locks(column, Fault.KILL)))
                + row("*its lock moves:* cut or frozen", column -> cell(locks(column, Fault.CABLE, Fault.FREEZE)))
                + (faults.stream().anyMatch(Fault::isSickness)
                        ? "\nA late link, lost data and a bad disk last for " + Trial.SICKNESS_MS / 1000
                                + " s, so that figure means no write at all.\n"
                        : "");
    }

    private String row(final String name, final Function<Column, String> cell) {
        return columns.stream().map(cell).collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
    }

    /** The median, and the longest. */
    private static String cell(final DoubleStream seconds) {
        final double[] sorted = seconds.sorted().toArray();
        return sorted.length == 0
                ? "-"
                : String.format(Locale.ROOT, "%.2f (%.2f)", median(Arrays.stream(sorted)), sorted[sorted.length - 1]);
    }

    private static double median(final DoubleStream seconds) {
        final double[] sorted = seconds.sorted().toArray();
        return sorted[sorted.length / 2];
    }

    private Stream<Trial.Result> of(final Column column, final Fault... wanted) {
        return results.get(column).stream().filter(result -> List.of(wanted).contains(result.fault()));
    }

    private DoubleStream gaps(final Column column, final Fault fault) {
        return of(column, fault).mapToDouble(Trial.Result::gapS);
    }

    private DoubleStream locks(final Column column, final Fault... wanted) {
        return of(column, wanted).flatMapToDouble(result -> result.lockS().stream());
    }

    private void claim(final Column column) {
        final int stops = results.get(column).stream()
                .mapToInt(Trial.Result::singletonStops)
                .sum();
        report().claim(stops == 0, "%s: %d singletons on healthy nodes stopped", column, stops);
        locks(column, Fault.values()).max().ifPresent(longestS -> {
            final double limitS = column.deadlines().takeoverS();
            report().claim(longestS <= limitS, "%s: each lock moved within %.2f s: %.2f", column, limitS, longestS);
            report().claim(
                            results.get(column).stream().allMatch(Trial.Result::isOneHolder),
                            "%s: never two holders, and growing tokens",
                            column);
        });
        if (column == Column.SILENCE) {
            faults.forEach(this::claimGap);
        }
    }

    private void claimGap(final Fault fault) {
        if (fault.isSickness()) {
            final double longestS = gaps(Column.SILENCE, fault).max().orElseThrow();
            report().claim(
                            longestS <= SICK_GAP_WITH_SILENCE_S,
                            "SILENCE, %s: the longest is at most %.1f s: %.3f",
                            fault,
                            SICK_GAP_WITH_SILENCE_S,
                            longestS);
            return;
        }
        final double gapS = median(gaps(Column.SILENCE, fault));
        final Deadlines deadlines = Column.SILENCE.deadlines();
        // A killed process has a last will, and a majority confirms writes without a follower.
        final double limitS =
                fault == Fault.KILL || fault == Fault.CABLE ? deadlines.allowanceS() : deadlines.exclusionS();
        report().claim(gapS <= limitS, "SILENCE, %s: the median is at most %.2f s: %.3f", fault, limitS, gapS);
        if (columns.contains(Column.ETCD) && fault.movesLocks()) {
            report().claim(gapS <= median(gaps(Column.ETCD, fault)), "SILENCE, %s: no longer than etcd", fault);
        }
    }
}
