/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComparisonTableTest {

    private static final Setting PLAIN = new Setting(false, 1500, 3);

    @Test
    void shouldShowMediansWithTheLeastAndTheGreatest() {
        final String table = new ComparisonTable(List.of(
                        Results.throughput(Contender.COROSYNC_KNET, PLAIN, 1, 64, 50_000),
                        Results.throughput(Contender.TOTEMIC, PLAIN, 1, 64, 300_000),
                        Results.throughput(Contender.TOTEMIC, PLAIN, 2, 64, 100_000),
                        Results.throughput(Contender.TOTEMIC, PLAIN, 3, 64, 200_000)))
                .toString();

        assertThat(table.lines().toList())
                .contains(
                        "crypto off, MTU 1500: messages/s delivered to each node's application",
                        "    64 B, 3 writers  200000 (100000 to 300000)          50000",
                        "    64 B, 3 writers  60/50/40       60/50/40");
    }

    @Test
    void shouldTakeEachRatioFromTheTwoTurnsOfOnePair() {
        final List<RunResult> results = new ArrayList<>();
        addPair(results, 1, 100, Contender.COROSYNC_KNET, 50);
        addPair(results, 1, 900, Contender.JGROUPS_TCP, 1000);
        addPair(results, 2, 40, Contender.COROSYNC_KNET, 10);
        addPair(results, 2, 70, Contender.JGROUPS_TCP, 100);

        assertThat(new ComparisonTable(results).toString())
                .contains("above 1 favours totemic", "3.00 (2.00 to 4.00, 2 pairs)  0.80 (0.70 to 0.90, 2 pairs)");
    }

    private static void addPair(
            final List<RunResult> results,
            final int round,
            final double ours,
            final Contender peer,
            final double theirs) {
        results.add(Results.throughput(Contender.TOTEMIC, PLAIN, 0, 64, ours).inRound(round, peer.label()));
        results.add(Results.throughput(peer, PLAIN, 0, 64, theirs).inRound(round, "totemic"));
    }

    @Test
    void shouldShowLatenciesByCase() {
        final String table = new ComparisonTable(List.of(
                        Results.latency(Contender.TOTEMIC, PLAIN, 1, 50),
                        Results.latency(Contender.COROSYNC_KNET, PLAIN, 1, 230)))
                .toString();

        assertThat(table.lines())
                .contains(
                        "    back to back, node 1, 64 B     50.0            230",
                        "    back to back, node 1, 64 B      200            920");
    }

    @Test
    void shouldNameRunsWithoutOneOrder() {
        final RunResult good = Results.throughput(Contender.TOTEMIC, PLAIN, 1, 64, 1000);
        final RunResult wrong = Results.wrong(Results.throughput(Contender.TOTEMIC, PLAIN, 2, 64, 1000));

        assertThat(new ComparisonTable(List.of(good, wrong)).toString().lines())
                .filteredOn(line -> line.startsWith("not one order"))
                .singleElement()
                .asString()
                .contains(wrong.planned().toString());
    }
}
