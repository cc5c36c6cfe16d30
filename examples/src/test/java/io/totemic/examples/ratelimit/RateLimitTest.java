/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.examples.Services;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class RateLimitTest {

    private static final int PERMITS = 4;
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration STEP = Duration.ofMillis(300);

    private record Admission(Duration asked, Duration answered) {}

    @SimulatedTest(nodes = 3, seeds = 3, systemPerNode = true)
    void shouldNeverAdmitMoreWithinAPeriod(final SimulatedCluster cluster) {
        final List<Admission> admissions = new ArrayList<>();
        final Services<RateLimit> limits = limits(cluster);
        limits.repeat(limit -> {
            final Duration asked = cluster.now();
            limit.tryAcquire("ada").thenAccept(isAdmitted -> {
                if (isAdmitted) {
                    admissions.add(new Admission(asked, cluster.now()));
                }
            });
        });

        limits.disturb();

        assertThat(admissions).hasSizeGreaterThan(5 * PERMITS);
        for (final Admission first : admissions) {
            assertThat(admissions)
                    .filteredOn(each -> each.asked.compareTo(first.asked) >= 0
                            && each.answered.compareTo(first.asked.plus(PERIOD)) < 0)
                    .hasSizeLessThanOrEqualTo(PERMITS);
        }
    }

    @SimulatedTest(nodes = 3, seeds = 1, systemPerNode = true)
    void shouldAdmitExactlyThePermitsOfEachClientInABurst(final SimulatedCluster cluster) {
        final Services<RateLimit> limits = limits(cluster);

        assertThat(burst(cluster, limits, "ada")).isEqualTo(PERMITS);
        assertThat(burst(cluster, limits, "ben")).isEqualTo(PERMITS);
        assertThat(burst(cluster, limits, "ada")).isZero();
        // An entry lives one tick longer, and the first two ticks take half a second more.
        cluster.runFor(PERIOD.plusMillis(2_500));
        assertThat(burst(cluster, limits, "ada")).isEqualTo(PERMITS);
    }

    private static long burst(final SimulatedCluster cluster, final Services<RateLimit> limits, final String client) {
        final List<CompletionStage<Boolean>> answers = IntStream.range(0, 30)
                .mapToObj(call -> limits.on(1 + call % 3).tryAcquire(client))
                .toList();
        return answers.stream().filter(answer -> cluster.await(answer, PERIOD)).count();
    }

    private static Services<RateLimit> limits(final SimulatedCluster cluster) {
        return new Services<>(cluster, STEP, totemic -> new RateLimit(totemic, "logins", PERMITS, PERIOD));
    }
}
