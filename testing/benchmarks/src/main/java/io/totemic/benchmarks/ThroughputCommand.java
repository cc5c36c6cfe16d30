/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import io.totemic.systemtests.harness.Traffic.Measured;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares accelerated windows: rings that differ in nothing else, one after the other, over and over. */
@Command(
        name = "throughput",
        description = "Three nodes send as fast as they are delivered, with one accelerated window and then the next.")
final class ThroughputCommand extends Scenario {

    private static final double NANOS_PER_MICRO = 1e3;

    @Mixin
    private RingOptions options;

    @Option(
            names = "--windows",
            split = ",",
            defaultValue = "0,8,17",
            description = "Accelerated windows; by default ${DEFAULT-VALUE}.")
    private List<Integer> windows;

    @Option(names = "--bytes", defaultValue = "1000", description = "Bytes of a message; by default ${DEFAULT-VALUE}.")
    private int bytes;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description = "Messages a second of each node; by default as many as are delivered.")
    private int rate;

    @Option(names = "--netmtu", defaultValue = "29620", description = "netmtu; by default ${DEFAULT-VALUE}.")
    private int netmtu;

    @Option(
            names = "--guarantee",
            defaultValue = "AGREED",
            description = "AGREED or SAFE; by default ${DEFAULT-VALUE}.")
    private String guarantee;

    @Option(names = "--seconds", defaultValue = "5", description = "How long each is measured.")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "5", description = "Seconds of load before that.")
    private int warmUp;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each window comes.")
    private int rounds;

    @Override
    protected String title() {
        return "Throughput: 3 members, " + guarantee + " messages of " + bytes + " bytes, "
                + (rate == Traffic.SATURATING ? "as fast as delivered" : rate + "/s of each") + ", netmtu " + netmtu;
    }

    @Override
    protected void run() throws Exception {
        final Map<Integer, List<Measured>> runs = new TreeMap<>();
        for (int round = 1; round <= rounds; round++) {
            for (final int window : windows) {
                runs.computeIfAbsent(window, each -> new ArrayList<>()).add(measure(window));
            }
        }
        final Table table = new Table().row(List.of("accelerated_window", "messages/s", "p50 us", "p99 us"));
        runs.forEach((window, all) -> table.row(List.of(
                String.valueOf(window),
                Median.of(all, Measured::meanPerSecond).toString(),
                Median.of(all, run -> Histograms.micros(run.latencies(), 50)).toString(),
                Median.of(all, run -> Histograms.micros(run.latencies(), 99)).toString())));
        System.out.println("\n" + table);
    }

    private Measured measure(final int window) throws Exception {
        try (Ring ring = new Ring(options, 3, "netmtu: " + netmtu, "accelerated_window: " + window).withMembers()) {
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(ring.nodes(), rate, bytes, guarantee);
            TimeUnit.SECONDS.sleep(warmUp);
            final long ticksBefore = ticks(ring);
            final Measured measured = traffic.measure("accelerated_window " + window, seconds);
            report().row(
                            "    %.2f us of processor time for each message at all nodes together",
                            (ticks(ring) - ticksBefore)
                                    * ProcessFigures.NANOS_PER_TICK
                                    / NANOS_PER_MICRO
                                    / (measured.meanPerSecond() * seconds));
            traffic.claimAllInOneSequence();
            return measured;
        }
    }

    private static long ticks(final Ring ring) {
        return ring.processes().stream()
                .mapToLong(process -> ProcessFigures.of(process.pid()).cpuTicks())
                .sum();
    }
}
