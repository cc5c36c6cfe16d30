/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.daily;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.examples.Services;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class DailyJobTest {

    private static final LocalDate MONDAY = LocalDate.of(2027, 1, 4);
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration FAIL_OVER = Duration.ofSeconds(30);

    @SimulatedTest(nodes = 3, seeds = 3, systemPerNode = true)
    void shouldNeverRunForADayThatIsRecorded(final SimulatedCluster cluster) {
        final TreeSet<LocalDate> recorded = new TreeSet<>();
        final List<LocalDate> again = new ArrayList<>();
        final List<Place> tokens = new ArrayList<>();
        final Services<DailyJob> jobs = jobs(cluster, (day, token) -> {
            again.addAll(recorded.tailSet(day));
            tokens.add(token);
            return CompletableFuture.completedFuture(true);
        });
        jobs.repeat(job -> {
            // Days of five seconds, by clocks that jump back and forth.
            final LocalDate today = MONDAY.plusDays(
                    (cluster.now().toSeconds() + cluster.random().nextInt(8)) / 5);
            job.runIfDue(today).thenAccept(hasRun -> {
                if (hasRun) {
                    recorded.add(today);
                }
            });
        });

        jobs.disturb();
        cluster.runFor(FAIL_OVER);

        assertThat(again).isEmpty();
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
        assertThat(recorded.last())
                .isAfterOrEqualTo(MONDAY.plusDays(cluster.now().toSeconds() / 5 - 1));
    }

    @SimulatedTest(nodes = 3, seeds = 1, systemPerNode = true)
    void shouldRepeatARunUntilOneIsCompleted(final SimulatedCluster cluster) {
        final List<CompletableFuture<Boolean>> runs = new ArrayList<>();
        final Services<DailyJob> jobs = jobs(cluster, (day, token) -> {
            runs.add(new CompletableFuture<>());
            return runs.get(runs.size() - 1);
        });
        jobs.on(1).runIfDue(MONDAY);
        cluster.runFor(STEP);
        jobs.repeat(job -> job.runIfDue(MONDAY));
        cluster.runFor(FAIL_OVER);
        assertThat(runs).as("while the first runs").hasSize(1);

        cluster.crash(1).runFor(FAIL_OVER);
        assertThat(runs).as("after the loss of its node").hasSize(2);
        runs.get(1).completeExceptionally(new IllegalStateException("out of paper"));
        cluster.runFor(FAIL_OVER);
        runs.get(2).complete(true);
        cluster.start(1).runFor(FAIL_OVER);
        jobs.failPower();

        assertThat(runs).hasSize(3);
        jobs.repeat(job -> job.runIfDue(MONDAY.plusDays(1)));
        cluster.runFor(FAIL_OVER);
        assertThat(runs).as("on the next day").hasSize(4);
    }

    private static Services<DailyJob> jobs(final SimulatedCluster cluster, final DailyJob.Work work) {
        return new Services<>(cluster, STEP, totemic -> new DailyJob(totemic, "report", work));
    }
}
