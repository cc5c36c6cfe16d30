/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.harness.Figures;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import io.totemic.systemtests.harness.Traffic.Measured;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What nodes cost, idle and at a rate: processor time, memory, allocation and pauses. */
@Command(
        name = "footprint",
        description =
                "Processor time, resident memory, allocated bytes per delivered message and pauses of the collector,"
                        + " of three nodes that are idle and that send at a rate. Fails above 250 MiB.")
final class FootprintCommand extends Scenario {

    private static final int NODES = 3;
    private static final long RESIDENT_LIMIT_MIB = 250;

    @Mixin
    private RingOptions options;

    @Option(names = "--seconds", defaultValue = "30", description = "Of each part; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "20",
            description = "Seconds before each part; by default ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    @Option(
            names = "--rate",
            defaultValue = "1000",
            description = "Messages a second of each node; by default ${DEFAULT-VALUE}.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "1024", description = "Of a message; by default ${DEFAULT-VALUE}.")
    private int bytes;

    @Option(names = "--output", description = "Write the figures to this file, as JSON.")
    private Path output;

    private record Cost(int node, double cpuPercent, long residentMib) {}

    @Override
    protected String title() {
        return "Footprint: " + NODES + " members, idle and with " + NODES + " x " + rate + " messages/s of " + bytes
                + " bytes";
    }

    @Override
    protected void run() throws Exception {
        final Figures figures = Figures.begin();
        try (Ring ring = new Ring(options, NODES).withMembers()) {
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            final List<Cost> idle = cost(ring, () -> TimeUnit.SECONDS.sleep(seconds));
            idle.forEach(node -> report().figure("idle: %s", node));
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(rate, bytes);
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            final List<Cost> loaded = cost(ring, () -> traffic.measure("loaded", seconds));
            loaded.forEach(node -> report().claim(
                            node.residentMib() <= RESIDENT_LIMIT_MIB,
                            "loaded: %s, limit %d MiB",
                            node,
                            RESIDENT_LIMIT_MIB));
            // Afterwards, so that the recording is in none of the other figures.
            final List<HeapUse> heap = record(ring, traffic);
            heap.forEach(each -> report().row("%s", each));
            traffic.claimAllInOneSequence();
            figures.write(output, title(), Map.of("idle", idle, "loaded", loaded, "heap", heap));
        }
    }

    private static List<Cost> cost(final Ring ring, final Traffic.Action action) throws Exception {
        final Map<Integer, ProcessFigures> before = new TreeMap<>();
        ring.processes().forEach(process -> before.put(process.node(), ProcessFigures.of(process.pid())));
        action.run();
        return ring.processes().stream()
                .map(process -> new Cost(
                        process.node(),
                        ProcessFigures.of(process.pid()).cpuPercentSince(before.get(process.node())),
                        ProcessFigures.mebibytes(process.pid(), "VmRSS")))
                .toList();
    }

    private List<HeapUse> record(final Ring ring, final Traffic traffic) throws Exception {
        for (final NodeProcess process : ring.processes()) {
            HeapUse.begin(process.pid());
        }
        final Measured measured = traffic.measure("recorded", seconds);
        final List<HeapUse> all = new ArrayList<>();
        for (final NodeProcess process : ring.processes()) {
            final Path file = ring.directory().resolve("node-" + process.node() + ".jfr");
            final double messages = measured.messagesPerSecond().get(process.node()) * seconds;
            all.add(HeapUse.end(process.pid(), file, messages));
        }
        return all;
    }
}
