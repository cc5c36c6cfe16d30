/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.compare.GrowthComparison;
import io.totemic.benchmarks.harness.Figures;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import io.totemic.systemtests.harness.Traffic.Measured;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What another node costs: rotation and throughput of rings of several sizes, all on this machine. */
@Command(
        name = "scale",
        description = "Rotation of a token that is never held, and throughput with one writer and with all, of rings of"
                + " several sizes. All processes share this machine's cores. With --against beside Corosync,"
                + " in network namespaces.")
final class ScaleCommand extends Scenario {

    /** A line of section totem. */
    static final String NEVER_HELD = "seqno_unchanged_const: 2147483647";

    private static final int MOST_NODES = 63;

    @Mixin
    private RingOptions options;

    @Mixin
    private AgainstOption against;

    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "3,5,8",
            description = "Processes of each ring; by default ${DEFAULT-VALUE}.")
    private List<Integer> nodes;

    @Option(names = "--bytes", defaultValue = "1024", description = "Of a message; by default ${DEFAULT-VALUE}.")
    private int bytes;

    @Option(names = "--seconds", defaultValue = "5", description = "Of each measurement; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "10",
            description =
                    "Seconds before each measurement; by default ${DEFAULT-VALUE}. With --against once for each ring,"
                            + " of load, and longer in proportion on more than three nodes.")
    private int warmUpSeconds;

    @Option(
            names = "--rounds",
            defaultValue = "1",
            description = "With --against: of all rings; medians are shown. By default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--output", description = "Write the figures to this file, as JSON.")
    private Path output;

    /** A ring of a size, so many of whose nodes send as fast as they are delivered. */
    private record Scale(
            int nodes, int writers, double messagesPerSecond, double rotationP50Micros, double rotationP99Micros) {}

    @Override
    protected String title() {
        ScenarioFailure.unless(
                rounds >= 1 && nodes.stream().allMatch(count -> count >= 2 && count <= MOST_NODES),
                "--rounds must be at least 1, --nodes from 2 to " + MOST_NODES);
        return "Growth of rings on one machine, messages of " + bytes + " bytes";
    }

    @Override
    protected void run() throws Exception {
        final Figures figures = Figures.begin();
        final List<String> systems = against.systems();
        if (!systems.isEmpty()) {
            ScenarioFailure.unless(!options.isEncrypted(), "--against measures in the clear only; leave --cipher out");
            final GrowthComparison.Plan plan = new GrowthComparison.Plan(nodes, bytes, rounds, seconds, warmUpSeconds);
            figures.write(
                    output, title(), Map.of("runs", new GrowthComparison(plan, systems, options, report()).run()));
            return;
        }
        final List<Scale> all = new ArrayList<>();
        for (final int count : nodes) {
            measure(count, all);
        }
        final Table table = new Table().row(List.of("nodes", "writers", "messages/s", "rotation p50 us", "p99 us"));
        all.forEach(each -> table.row(List.of(
                String.valueOf(each.nodes()),
                String.valueOf(each.writers()),
                String.valueOf(Math.round(each.messagesPerSecond())),
                String.valueOf(Math.round(each.rotationP50Micros())),
                String.valueOf(Math.round(each.rotationP99Micros())))));
        System.out.println("\n" + table);
        figures.write(output, title(), Map.of("scales", all));
    }

    private void measure(final int count, final List<Scale> all) throws Exception {
        try (Ring ring = new Ring(options, count, NEVER_HELD).withMembers()) {
            final String before = ring.awaitRing().ringId();
            final Traffic traffic = new Traffic(ring, report());
            for (final int writers : List.of(0, 1, count)) {
                traffic.write(ring.nodes().subList(0, writers), Traffic.SATURATING, bytes);
                TimeUnit.SECONDS.sleep(warmUpSeconds);
                final Measured measured = traffic.measure(count + " nodes, " + writers + " writers", seconds);
                all.add(new Scale(
                        count,
                        writers,
                        measured.meanPerSecond(),
                        Histograms.micros(measured.rotation(), 50),
                        Histograms.micros(measured.rotation(), 99)));
                if (writers > 0) {
                    traffic.claimAllInOneSequence();
                }
            }
            final String after = ring.awaitRing().ringId();
            report().claim(after.equals(before), "ring %s before, ring %s after", before, after);
        }
    }
}
