/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class HistogramTimerTest {
    private static final String NAME = "totemic.ring.rotation.seconds";

    private static HistogramDataPointSnapshot histogram(final double sum, final long... counts) {
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(
                        ClassicHistogramBuckets.of(new double[] {0.001, 0.01, Double.POSITIVE_INFINITY}, counts))
                .sum(sum)
                .build();
    }

    @Test
    void shouldGivePrometheusTheBucketsThatTheDashboardUses() {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        final HistogramTimer timer = new HistogramTimer(registry, NAME, List.of(), "Help.", histogram(0, 0, 0, 0));

        timer.update(histogram(0.006, 2, 1, 0));
        timer.update(histogram(3.007, 3, 1, 1));

        assertThat(registry.scrape())
                .contains(
                        "totemic_ring_rotation_seconds_bucket{le=\"0.001\"} 3",
                        "totemic_ring_rotation_seconds_bucket{le=\"0.01\"} 4",
                        "totemic_ring_rotation_seconds_count 5");
        assertThat(registry.get("totemic.ring.rotation").timer().totalTime(TimeUnit.SECONDS))
                .isCloseTo(3.007, within(1e-6));
    }

    @Test
    void shouldLeaveTheUnitToOtherRegistries() {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();

        new HistogramTimer(registry, NAME, List.of(), "Help.", histogram(0, 0, 0, 0)).update(histogram(0.006, 2, 1, 0));

        assertThat(registry.get("totemic.ring.rotation").timer().count()).isEqualTo(3);
        assertThat(registry.find(NAME).meters()).isEmpty();
    }
}
