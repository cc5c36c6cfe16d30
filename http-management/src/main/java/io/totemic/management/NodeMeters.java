/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.totemic.Totemic;
import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The metrics of a node in a registry of Micrometer. They are read each second, so a scrape never waits for it. */
@InternalApi
public final class NodeMeters implements MeterBinder {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private record Series(String name, List<Tag> tags) {}

    private record Reading(Meter meter, AtomicReference<DataPointSnapshot> latest) {}

    private final Totemic totemic;

    /** The meters of this node, which are removed when it ends. */
    public NodeMeters(final Totemic totemic) {
        this.totemic = totemic;
    }

    @Override
    public void bindTo(final MeterRegistry registry) {
        poll(NodeParts.of(totemic), registry, Map.of());
    }

    private void poll(final NodeParts node, final MeterRegistry registry, final Map<Series, Reading> before) {
        node.snapshot()
                .whenCompleteAsync(
                        (snapshot, failure) -> {
                            final Map<Series, Reading> now = update(
                                    registry,
                                    before,
                                    failure == null ? MetricsRoutes.metrics(node, "", snapshot) : List.of());
                            if (!registry.isClosed() && !node.replicas().users().hasEnded()) {
                                totemic.system()
                                        .scheduler()
                                        .scheduleOnce(
                                                INTERVAL,
                                                () -> poll(node, registry, now),
                                                totemic.system().executionContext());
                            } else {
                                update(registry, now, List.of());
                            }
                        },
                        totemic.callbacks());
    }

    private static Map<Series, Reading> update(
            final MeterRegistry registry, final Map<Series, Reading> before, final List<MetricSnapshot> metrics) {
        final Map<Series, Reading> now = new HashMap<>();
        for (final MetricSnapshot metric : metrics) {
            if (metric instanceof InfoSnapshot) {
                continue;
            }
            for (final DataPointSnapshot point : metric.getDataPoints()) {
                final Series series = new Series(
                        metric.getMetadata().getName().replace('_', '.'),
                        point.getLabels().stream()
                                .map(label -> Tag.of(label.getName(), label.getValue()))
                                .toList());
                final Reading reading = before.containsKey(series)
                        ? before.get(series)
                        : register(registry, series, metric.getMetadata().getHelp(), point);
                reading.latest.set(point);
                now.put(series, reading);
            }
        }
        before.forEach((series, reading) -> {
            if (!now.containsKey(series)) {
                registry.remove(reading.meter);
            }
        });
        return now;
    }

    private static Reading register(
            final MeterRegistry registry, final Series series, final String help, final DataPointSnapshot first) {
        final AtomicReference<DataPointSnapshot> latest = new AtomicReference<>(first);
        final Meter meter;
        if (first instanceof CounterDataPointSnapshot) {
            meter = FunctionCounter.builder(
                            series.name, latest, point -> ((CounterDataPointSnapshot) point.get()).getValue())
                    .tags(series.tags)
                    .description(help)
                    .register(registry);
        } else if (first instanceof HistogramDataPointSnapshot) {
            meter = FunctionTimer.builder(
                            series.name,
                            latest,
                            point -> ((HistogramDataPointSnapshot) point.get()).getCount(),
                            point -> ((HistogramDataPointSnapshot) point.get()).getSum(),
                            TimeUnit.SECONDS)
                    .tags(series.tags)
                    .description(help)
                    .register(registry);
        } else {
            meter = Gauge.builder(series.name, latest, point -> ((GaugeDataPointSnapshot) point.get()).getValue())
                    .tags(series.tags)
                    .description(help)
                    .register(registry);
        }
        return new Reading(meter, latest);
    }
}
