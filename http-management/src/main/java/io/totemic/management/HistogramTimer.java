/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A histogram of the node as a timer of Micrometer, with the same buckets. Micrometer cannot read buckets from
 * elsewhere, so what they have gained is recorded again, with durations that add up to the same sum.
 */
final class HistogramTimer {
    private static final String UNIT = ".seconds";
    private static final double NS_PER_S = TimeUnit.SECONDS.toNanos(1);

    private final Timer timer;
    private final long[] boundsNs;
    private final long[] counts;
    private double sumNs;

    /** The name ends with the unit. */
    HistogramTimer(
            final MeterRegistry registry,
            final String name,
            final List<Tag> tags,
            final String help,
            final HistogramDataPointSnapshot first) {
        final ClassicHistogramBuckets buckets = first.getClassicBuckets();
        counts = new long[buckets.size()];
        boundsNs = IntStream.range(0, counts.length - 1)
                .mapToLong(i -> Math.round(buckets.getUpperBound(i) * NS_PER_S))
                .toArray();
        final String withoutUnit = name.substring(0, name.length() - UNIT.length());
        timer = Timer.builder(withoutUnit)
                .tags(tags)
                .description(help)
                .serviceLevelObjectives(IntStream.range(0, boundsNs.length)
                        .mapToObj(i -> Duration.ofNanos(boundsNs[i]))
                        .toArray(Duration[]::new))
                .register(registry);
    }

    Meter meter() {
        return timer;
    }

    void update(final HistogramDataPointSnapshot now) {
        final long[] gained = new long[counts.length];
        double leastNs = 0;
        double spanNs = 0;
        for (int i = 0; i < counts.length; i++) {
            gained[i] = now.getClassicBuckets().getCount(i) - counts[i];
            counts[i] += gained[i];
            leastNs += (double) gained[i] * lowestNs(i);
            spanNs += (double) gained[i] * widthNs(i);
        }
        final double aboveLeastNs = Math.max(0, now.getSum() * NS_PER_S - sumNs - leastNs);
        sumNs = now.getSum() * NS_PER_S;
        final double fraction = spanNs == 0 ? 0 : Math.min(1, aboveLeastNs / spanNs);
        for (int i = 0; i < counts.length; i++) {
            // The last bucket has no upper bound, and takes what is left of the sum.
            final double aboveNs = i < boundsNs.length
                    ? fraction * widthNs(i)
                    : (aboveLeastNs - fraction * spanNs) / Math.max(1, gained[i]);
            for (long left = gained[i]; left > 0; left--) {
                timer.record(lowestNs(i) + (long) aboveNs, TimeUnit.NANOSECONDS);
            }
        }
    }

    private long lowestNs(final int bucket) {
        return bucket == 0 ? 0 : boundsNs[bucket - 1] + 1;
    }

    private long widthNs(final int bucket) {
        return bucket < boundsNs.length ? boundsNs[bucket] - lowestNs(bucket) : 0;
    }
}
