/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.compare.GroupSections;
import io.totemic.benchmarks.harness.Baseline;
import io.totemic.benchmarks.harness.BenchProgram;
import io.totemic.benchmarks.maps.MapSections;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.RivalTable;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures messages, maps and outages beside the peers, for {@code docs/reference/benchmarks.md}. */
@Command(
        name = "all",
        description =
                "Measures messages, maps and outages beside the peers, and draws a plot. Needs root, an idle machine,"
                        + " and Debian's corosync, libcpg-dev, gcc, etcd-server and gnuplot-nox.")
final class AllCommand extends Scenario {
    private enum Part {
        OUTAGES,
        CLIENTS,
        EMBEDDED,
        MAPS,
        DURABLE,
        DELAYED_CLIENTS,
        DELAYED_MAPS,
        DELAYED_DURABLE,
        FIVE_NODES,
        SEVEN_NODES,
        LARGE_MAP
    }

    private static final String PLOT = """
set terminal svg size 760,380 font 'sans-serif,13' background 'white'
set output 'latency.svg'
set logscale xy
set grid
set key top left reverse Left
set xrange [800:34000]
set xlabel 'messages of 1 KB a second, from three C programs together'
set ylabel 'milliseconds until the sender has its message'
set style data linespoints
plot 'latency.txt' using 1:5 title 'Corosync at its best, p99' lc '#d55e00' lw 2 dt 2 pt 4, \
'' using 1:3 title 'Corosync at its best, p50' lc '#d55e00' lw 2 pt 5, \
'' using 1:4 title 'Totemic, p99' lc '#0072b2' lw 2 dt 2 pt 6, \
'' using 1:2:xtic(1) title 'Totemic, p50' lc '#0072b2' lw 2 pt 7
""";

    @Option(names = "--sections", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Part> parts = List.of(Part.values());

    @Option(
            names = "--output",
            defaultValue = "target/benchmarks",
            description = "Gets the samples and the table of each section; by default ${DEFAULT-VALUE}.")
    private Path output;

    @Option(
            names = "--rounds",
            defaultValue = "20",
            description = "Pairs of turns for each case and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "0.5", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "60",
            description = "Most seconds of load on JVMs before each case; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--baseline",
            paramLabel = "COMMIT|TREE",
            description = "Another build, in place of the other systems in CLIENTS, EMBEDDED, MAPS and DURABLE."
                    + " The tree . compares this build with itself.")
    private String commit;

    @Option(names = "--builds", description = "Where that build is made and kept; by default in --output.")
    private Path builds;

    @Option(names = "--keep", description = "Keep the directories with the logs.")
    private boolean isKept;

    @Override
    protected String title() {
        return "All benchmarks; rates in thousands a second";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        final Turns turns = new Turns(rounds, seconds, warmUpS, report());
        Files.createDirectories(output);
        for (final Part part : parts) {
            report().say("section %s", part);
            try {
                measure(part, turns);
            } catch (final ScenarioFailure failure) {
                // The others are still worth measuring.
                report().claim(false, "section %s: %s", part, failure.getMessage());
            }
        }
    }

    private void measure(final Part part, final Turns turns) throws IOException, InterruptedException {
        switch (part) {
            case OUTAGES ->
                runCommand(part, Commands.java(BenchProgram.MAIN_CLASS, "outages", "--table=" + file(part, ".md")));
            case LARGE_MAP ->
                runCommand(
                        part,
                        Commands.java(
                                "-XX:-UseSerialGC",
                                "-XX:+UseG1GC",
                                "-Xms4g",
                                "-Xmx4g",
                                "-Xmn128m",
                                BenchProgram.MAIN_CLASS,
                                "map",
                                "--entries=1000000"));
            default -> compare(part, turns);
        }
    }

    private void compare(final Part part, final Turns turns) throws IOException, InterruptedException {
        final RingOptions options = RingOptions.of("--keep=" + isKept);
        final RivalTable table = new RivalTable();
        try (Entrants entrants = new Entrants()) {
            final GroupSections groups = new GroupSections(turns, entrants, table, options);
            final IntFunction<MapSections> maps = nodes -> new MapSections(turns, entrants, table, options, nodes);
            if (commit == null) {
                besidePeers(part, groups, maps);
            } else {
                switch (part) {
                    case CLIENTS -> groups.clientsBeside(baseline());
                    case EMBEDDED -> groups.embeddedBeside(baseline());
                    case MAPS, DURABLE -> maps.apply(3).writesBeside(baseline(), part == Part.DURABLE);
                    default -> besidePeers(part, groups, maps);
                }
            }
        } finally {
            // The rows before a failure are still worth having.
            Files.writeString(file(part, ".tsv"), table.allPairs());
            Files.writeString(file(part, ".md"), table.toString());
            System.out.println("\n" + table);
        }
    }

    private void besidePeers(final Part part, final GroupSections groups, final IntFunction<MapSections> maps)
            throws IOException, InterruptedException {
        switch (part) {
            case CLIENTS -> plot(groups.clients());
            case EMBEDDED -> groups.embedded();
            case MAPS -> maps.apply(3).inMemory();
            case DURABLE -> maps.apply(3).durable(Network.DIRECT);
            case DELAYED_CLIENTS -> groups.delayedClients();
            case DELAYED_MAPS -> maps.apply(3).writesOver(Network.DELAYED);
            case DELAYED_DURABLE -> maps.apply(3).durable(Network.DELAYED);
            case FIVE_NODES -> maps.apply(5).writesOver(Network.DIRECT);
            case SEVEN_NODES -> maps.apply(7).writesOver(Network.DIRECT);
            case OUTAGES, LARGE_MAP -> throw new IllegalArgumentException(part + " takes no turns");
        }
    }

    private Path baseline() throws IOException, InterruptedException {
        return Baseline.homeOf(commit, builds == null ? output : builds);
    }

    private void runCommand(final Part part, final List<String> command) throws IOException, InterruptedException {
        final Path log = file(part, ".txt");
        final int status = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        System.out.println(Files.readString(log));
        ScenarioFailure.unless(status == 0, "see " + log);
    }

    private void plot(final String latencyByLoad) throws IOException, InterruptedException {
        Files.writeString(output.resolve("latency.txt"), latencyByLoad);
        Files.writeString(output.resolve("latency.gnuplot"), PLOT);
        final Commands.Output gnuplot = Commands.run(List.of("gnuplot", "latency.gnuplot"), output);
        ScenarioFailure.unless(gnuplot.status() == 0, "gnuplot does not draw the plot: " + gnuplot.text());
    }

    private Path file(final Part part, final String ending) {
        return output.resolve(part.name().toLowerCase(Locale.ROOT) + ending);
    }
}
