/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Rings of several sizes of Totemic and of Corosync, one ring at a time: a token that is never held takes the processor
 * from any other. A ring that does not form, or falls apart, is reported, and the next one is measured.
 */
public final class GrowthComparison {

    /**
     * What is measured.
     *
     * @param nodes of each ring
     * @param bytes of a message
     * @param rounds of all
     * @param seconds of each run
     * @param warmUpSeconds of load on a ring of three JVMs before it is measured; in proportion on a larger one
     */
    public record Plan(List<Integer> nodes, int bytes, int rounds, double seconds, double warmUpSeconds) {

        public Plan {
            nodes = List.copyOf(nodes);
        }
    }

    private static final String NEVER_HELD = "seqno_unchanged_const: 2147483647";
    private static final double SMALL_RING_NODES = 3;

    private final Plan plan;
    private final List<Contender> contenders = new ArrayList<>(List.of(Contender.TOTEMIC));
    private final Contender.Lines lines;
    private final RingOptions options;
    private final Report report;
    private final List<RunResult> results = new ArrayList<>();

    /** Of Totemic, with these options, and of these systems. */
    public GrowthComparison(
            final Plan plan, final List<String> systems, final RingOptions options, final Report report) {
        this.plan = plan;
        this.options = options;
        this.report = report;
        systems.forEach(system -> contenders.add(Contender.ofLabel(system)));
        final List<String> all = new ArrayList<>(List.of(NEVER_HELD));
        all.addAll(options.totemLines());
        lines = new Contender.Lines(all, List.of(NEVER_HELD));
    }

    /** Measures all, prints the table, and returns a record for each run. */
    public List<?> run() throws InterruptedException {
        for (final int nodes : plan.nodes()) {
            for (int round = 1; round <= plan.rounds(); round++) {
                for (final Contender contender : contenders) {
                    try {
                        measure(contender, nodes, round);
                    } catch (final ScenarioFailure failure) {
                        report.claim(
                                false,
                                "%s, %d nodes: not measured any further: %s",
                                contender.label(),
                                nodes,
                                failure.getMessage());
                    }
                }
            }
        }
        System.out.println("\nmedians; rotation of the token in us\n" + table());
        report.claim(
                results.stream()
                        .allMatch(run ->
                                run.isOneOrder() || !run.planned().contender().isTotemic()),
                "one order and nothing missing in each run of Totemic");
        return results;
    }

    private void measure(final Contender contender, final int nodes, final int round) throws InterruptedException {
        final Setting setting = new Setting(false, Setting.ETHERNET_MTU_BYTES, nodes);
        try (RingUnderTest ring = new RingUnderTest(contender, setting, options, lines)) {
            // More JVMs compile the same on the same cores.
            final double warmUpSeconds =
                    contender.isJvm() ? plan.warmUpSeconds() * Math.max(1, nodes / SMALL_RING_NODES) : 1;
            new Measurement(ring, warmUpSeconds, false).run(writers(nodes));
            for (final int writers : new TreeSet<>(List.of(0, 1, nodes))) {
                final RunResult result = new Measurement(ring, plan.seconds(), true)
                        .run(new RunResult.Planned(setting, round, writers(writers), contender));
                results.add(result);
                report.say(
                        "%s, %d nodes, %d of them writing: %.0f messages/s at each node, %s %s",
                        result.system(), nodes, writers, result.messagesPerSecond(), result.rotation(), result.note());
            }
        }
    }

    private MeasuredCase writers(final int count) {
        return new MeasuredCase(MeasuredCase.Kind.THROUGHPUT, plan.bytes(), count);
    }

    private Table table() {
        final Table table =
                new Table().row(List.of("system", "nodes", "writers", "messages/s", "rotation, mean", "p50", "p99"));
        for (final Contender contender : contenders) {
            for (final int nodes : plan.nodes()) {
                for (final int writers : new TreeSet<>(List.of(0, 1, nodes))) {
                    final List<RunResult> runs = results.stream()
                            .filter(run -> run.planned().contender() == contender
                                    && run.planned().setting().nodes() == nodes
                                    && run.parameter() == writers)
                            .toList();
                    if (!runs.isEmpty()) {
                        table.row(List.of(
                                contender.label(),
                                String.valueOf(nodes),
                                String.valueOf(writers),
                                Median.of(runs, RunResult::messagesPerSecond).toString(),
                                Median.of(runs, run -> run.rotation().meanMicros())
                                        .toString(),
                                Median.of(runs, run -> run.rotation().p50Micros())
                                        .toString(),
                                Median.of(runs, run -> run.rotation().p99Micros())
                                        .toString()));
                    }
                }
            }
        }
        return table;
    }
}
