/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How long the token takes round a ring of three processes that never hold it, for each way to wait. */
@Command(
        name = "rotation",
        description = "Rotation time of a token that is never held, and processor time, for each idle strategy.")
final class RotationCommand extends Scenario {

    private static final long WARM_UP_MS = 1_000;

    @Mixin
    private RingOptions options;

    @Option(
            names = "--seconds",
            defaultValue = "5",
            description = "Measured in each round; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "3", description = "Of each strategy; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--strategies",
            split = ",",
            defaultValue = "yielding,backoff,parking",
            description = "Which, of these and busy_spin; by default ${DEFAULT-VALUE}.")
    private List<String> strategies;

    private record Run(Histogram rotation, double cpuPercent) {}

    @Override
    protected String title() {
        return "Rotation of a token that is never held, 3 members, no data";
    }

    @Override
    protected void run() throws Exception {
        final Map<String, List<Run>> runs = new TreeMap<>();
        try (Ring ring = new Ring(options, 3, ScaleCommand.NEVER_HELD).withMembers()) {
            for (int round = 0; round < rounds; round++) {
                for (final String strategy : strategies) {
                    final Run run = measure(ring, strategy);
                    runs.computeIfAbsent(strategy, each -> new ArrayList<>()).add(run);
                    report().say(
                                    "%s: %s, %.1f %% of a core",
                                    strategy, Histograms.summary(run.rotation()), run.cpuPercent());
                }
            }
        }
        final Table table = new Table().row(List.of("medians", "p50 us", "p99 us", "max us", "cpu %"));
        runs.forEach((strategy, all) -> table.row(List.of(
                strategy,
                Median.of(all, run -> Histograms.micros(run.rotation(), 50)).toString(),
                Median.of(all, run -> Histograms.micros(run.rotation(), 99)).toString(),
                Median.of(all, run -> Histograms.micros(run.rotation(), 100)).toString(),
                Median.of(all, Run::cpuPercent).toString())));
        System.out.println("\n" + table);
    }

    private Run measure(final Ring ring, final String strategy) throws InterruptedException {
        ring.processes().forEach(process -> process.send("IDLE " + strategy));
        Thread.sleep(WARM_UP_MS);
        final Map<NodeProcess, ProcessFigures> before = new java.util.HashMap<>();
        ring.processes().forEach(process -> before.put(process, ProcessFigures.of(process.pid())));
        ring.process(1).send("BEGIN");
        TimeUnit.SECONDS.sleep(seconds);
        final Histogram rotation = Histograms.create();
        Histograms.add(rotation, ring.process(1).ask("END", "ROTATION").text(0));
        return new Run(
                rotation,
                before.entrySet().stream()
                        .mapToDouble(
                                each -> ProcessFigures.of(each.getKey().pid()).cpuPercentSince(each.getValue()))
                        .average()
                        .orElseThrow());
    }
}
