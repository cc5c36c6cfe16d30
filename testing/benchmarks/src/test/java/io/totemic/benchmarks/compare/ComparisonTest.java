/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.benchmarks.compare.RunResult.Planned;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComparisonTest {

    private static final Setting PLAIN = new Setting(false, 1500, 3);
    private static final Setting ENCRYPTED = new Setting(true, 1500, 3);

    private final List<Planned> plan = Comparison.plan(
            List.of(PLAIN, ENCRYPTED),
            2,
            setting -> MeasuredCase.throughput(List.of(64, 1024), List.of(1, 3)),
            List.of(Contender.TOTEMIC, Contender.COROSYNC_KNET, Contender.COROSYNC_UDPU));

    @Test
    void shouldPlanEachCaseForAllContenders() {
        assertThat(plan.subList(0, 4))
                .extracting(run -> run.contender().label() + ", " + run.measured())
                .containsExactly(
                        "totemic, 64 B, 1 writer",
                        "corosync-knet, 64 B, 1 writer",
                        "corosync-udpu, 64 B, 1 writer",
                        "totemic, 64 B, 3 writers");
    }

    @Test
    void shouldLeaveOutWhatAContenderDoesNotSupport() {
        assertThat(plan).hasSize(2 * 4 * (3 + 2));
        assertThat(plan)
                .filteredOn(run -> run.setting().equals(ENCRYPTED))
                .extracting(Planned::contender)
                .containsOnly(Contender.TOTEMIC, Contender.COROSYNC_KNET);
    }

    @Test
    void shouldNotRepeatFinishedRuns() {
        final List<RunResult> finished = List.of(
                Results.throughput(Contender.COROSYNC_KNET, PLAIN, 2, 1024, 1000),
                Results.throughput(Contender.TOTEMIC, ENCRYPTED, 1, 64, 1000),
                // of another comparison
                Results.throughput(Contender.JGROUPS_TCP, PLAIN, 1, 64, 1000));

        final List<Planned> remaining = Comparison.remaining(plan, finished);

        assertThat(remaining).hasSize(plan.size() - 2);
        assertThat(remaining)
                .doesNotContain(finished.get(0).planned(), finished.get(1).planned());
    }
}
