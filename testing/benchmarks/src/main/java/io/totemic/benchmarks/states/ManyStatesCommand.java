/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.states;

import io.totemic.benchmarks.harness.Table;
import io.totemic.protocol.Symptom;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes the same steps with each number of maps, on a cluster of its own. */
@Command(
        name = "many-states",
        description = "Three nodes with many small durable maps: opening them, a write, an idle time, the heap, a"
                + " change of the ring and a start. Fails if a figure grows faster than the number of maps.")
public final class ManyStatesCommand extends Scenario {

    /** The compiler and the census come to rest. */
    private static final long SETTLE_S = 5;

    private static final double MEBIBYTE = 1024 * 1024;

    private enum Way {
        APPLICATIONS,
        KEEPERS
    }

    @FunctionalInterface
    private interface Step {
        void run() throws InterruptedException;
    }

    @Mixin
    private RingOptions options;

    @Option(
            names = "--maps",
            split = ",",
            defaultValue = "500,5000",
            description = "In rising order; by default ${DEFAULT-VALUE}.")
    private List<Integer> counts;

    @Option(
            names = "--ways",
            split = ",",
            defaultValue = "APPLICATIONS,KEEPERS",
            description = "Who holds the maps; by default ${DEFAULT-VALUE}.")
    private List<Way> ways;

    @Option(names = "--idle", defaultValue = "10", description = "Seconds without calls; by default ${DEFAULT-VALUE}.")
    private int idleSeconds;

    /** Each figure of one way, for each number of maps. */
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    @Override
    protected String title() {
        return "Many states: three nodes with " + counts + " maps of one entry";
    }

    @Override
    protected void run() throws Exception {
        for (final Way way : ways) {
            figures.clear();
            for (final int maps : counts) {
                report().say("%s with %d maps", way, maps);
                try (Deployment deployment =
                        way == Way.KEEPERS ? new Deployment.Keepers(options) : new Deployment.Applications(options)) {
                    measure(deployment, maps);
                }
            }
            conclude(way);
        }
    }

    private void measure(final Deployment deployment, final int maps) throws IOException, InterruptedException {
        final Cluster cluster = deployment.cluster();
        deployment.start();
        Deployment.execute(deployment.caller(), "READY");
        // The first map loads the classes.
        Deployment.execute(deployment.caller(), "FILL 1");
        time("open and write each map", cluster, () -> Deployment.execute(deployment.caller(), "FILL " + maps));

        Deployment.execute(deployment.caller(), "WRITE");
        note("one write, ms", deployment.caller().await("WROTE", 0).number(0) / 1e6);
        TimeUnit.SECONDS.sleep(SETTLE_S);
        note(
                "idle, % of a core for each node",
                100
                        * processorSecondsOf(cluster, () -> TimeUnit.SECONDS.sleep(idleSeconds))
                        / idleSeconds
                        / Deployment.NODES);
        note("open files of node 1", openFilesOf(cluster.process(1)));

        time("backup on an application, or data list on a keeper", cluster, deployment::survey);
        time("kill node 3 and read each map", cluster, () -> {
            cluster.kill(Deployment.NODES);
            Deployment.execute(deployment.caller(), "READ " + maps);
        });

        for (final int node : cluster.running()) {
            cluster.kill(node);
        }
        time("start until all are ready", cluster, deployment::start);
        Deployment.execute(deployment.caller(), "READ " + maps);
        final List<String> verdicts = verdictsIn(cluster.directory());
        report().claim(verdicts.isEmpty(), "no node was called sick: %s", verdicts);
        // At the end, because counting stops the node for long enough to end the ring.
        note("live heap of node 1, MiB", liveBytesOf(cluster.process(1)) / MEBIBYTE);
        for (final int node : cluster.running()) {
            cluster.kill(node);
        }
    }

    /** The first few. A daemon logs to standard error, and an application to standard output. */
    private static List<String> verdictsIn(final Path directory) throws IOException {
        final List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "node-*.{log,out}")) {
            for (final Path log : logs) {
                lines.addAll(Files.readAllLines(log));
            }
        }
        return lines.stream()
                .filter(line -> Stream.of(Symptom.values()).anyMatch(symptom -> line.contains(symptom.description())))
                .limit(3)
                .toList();
    }

    private void time(final String name, final Cluster cluster, final Step step) throws InterruptedException {
        final long beganNs = System.nanoTime();
        final double processorSeconds = processorSecondsOf(cluster, step);
        note(name + ", s", (System.nanoTime() - beganNs) / 1e9);
        note(name + ", processor s of all nodes", processorSeconds);
    }

    private void note(final String name, final double value) {
        report().row("%s: %.2f", name, value);
        figures.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    /** Of the nodes that run after the step. */
    private static double processorSecondsOf(final Cluster cluster, final Step step) throws InterruptedException {
        final Map<Long, Long> before = new HashMap<>();
        cluster.processes().forEach(node -> before.put(node.pid(), ticksOf(node)));
        step.run();
        return cluster.processes().stream()
                        .mapToLong(node -> ticksOf(node) - before.getOrDefault(node.pid(), 0L))
                        .sum()
                * ProcessFigures.NANOS_PER_TICK
                / 1e9;
    }

    private static long ticksOf(final NodeProcess node) {
        return ProcessFigures.of(node.pid()).cpuTicks();
    }

    private static long liveBytesOf(final NodeProcess node) throws InterruptedException {
        final Commands.Output histogram = Commands.run(
                List.of(System.getProperty("java.home") + "/bin/jcmd", "" + node.pid(), "GC.class_histogram"),
                Path.of("."));
        ScenarioFailure.unless(histogram.status() == 0, "jcmd has made no histogram: " + histogram.text());
        // It ends with the sums of objects and of bytes.
        return Long.parseLong(List.of(histogram.text().strip().split("\\s+")).getLast());
    }

    private static int openFilesOf(final NodeProcess node) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", "" + node.pid(), "fd"))) {
            return (int) descriptors.count();
        }
    }

    private void conclude(final Way way) {
        final Table table = new Table()
                .row(Stream.concat(Stream.of(way.toString()), counts.stream().map(String::valueOf))
                        .toList());
        figures.forEach((name, values) -> table.row(Stream.concat(
                        Stream.of(name), values.stream().map(value -> String.format(Locale.ROOT, "%.2f", value)))
                .toList()));
        System.out.print(table);
        final double growth = (double) counts.getLast() / counts.getFirst();
        final List<String> faster = figures.entrySet().stream()
                .filter(row ->
                        row.getValue().getLast() > growth * row.getValue().getFirst())
                .map(Map.Entry::getKey)
                .toList();
        report().claim(faster.isEmpty(), "%s: figures that grow faster than the number of maps: %s", way, faster);
    }
}
