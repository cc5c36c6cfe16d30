/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.micrometer.core.instrument.FunctionCounter;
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
import io.totemic.config.ClusterConfig;
import io.totemic.spi.NodeResources;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The metrics of a node in a registry of Micrometer. They are read each second, so a scrape never waits for it. */
@InternalApi
public final class NodeMeters implements MeterBinder {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private record Series(String name, List<Tag> tags) {}

    private record Reading(Meter meter, Consumer<DataPointSnapshot> update) {}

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
                                    failure == null
                                            ? MetricsRoutes.metrics(node, cluster(), snapshot, viewerOf(node))
                                            : List.of());
                            if (!registry.isClosed()
                                    && !NodeResources.of(node.replicas())
                                            .users()
                                            .hasEnded()) {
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
                        totemic.services().callbacks());
    }

    /**
     * The application may publish its registry, as with Spring's actuator. The names of its own states are its to show,
     * but not those that clients have chosen.
     */
    private static Viewer viewerOf(final NodeParts node) {
        final boolean holdsForOthers =
                NodeResources.of(node.replicas()).registry().keeping().isKeeper()
                        || !node.journal().host().service().tokens().isEmpty();
        return holdsForOthers ? Viewer.STRANGER : Viewer.LOCAL;
    }

    /** Known as soon as the node answers, unless it is simulated. */
    private String cluster() {
        final CompletableFuture<ClusterConfig> config =
                NodeServices.of(totemic).startedWith().toCompletableFuture();
        return config.isDone() ? config.join().totem().clusterName() : "";
    }

    private static Map<Series, Reading> update(
            final MeterRegistry registry, final Map<Series, Reading> before, final List<MetricSnapshot> metrics) {
        final Map<Series, Reading> now = new HashMap<>();
        for (final MetricSnapshot metric : metrics) {
            final String name = metric.getMetadata().getName() + (metric instanceof InfoSnapshot ? "_info" : "");
            for (final DataPointSnapshot point : metric.getDataPoints()) {
                final Series series = new Series(
                        name.replace('_', '.'),
                        point.getLabels().stream()
                                .map(label -> Tag.of(label.getName(), label.getValue()))
                                .toList());
                final Reading reading = before.containsKey(series)
                        ? before.get(series)
                        : register(registry, series, metric.getMetadata().getHelp(), point);
                reading.update.accept(point);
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
        if (first instanceof HistogramDataPointSnapshot histogram) {
            final HistogramTimer timer = new HistogramTimer(registry, series.name, series.tags, help, histogram);
            return new Reading(timer.meter(), point -> timer.update((HistogramDataPointSnapshot) point));
        }
        final AtomicReference<DataPointSnapshot> latest = new AtomicReference<>(first);
        final Meter meter;
        if (first instanceof CounterDataPointSnapshot) {
            meter = FunctionCounter.builder(
                            series.name, latest, point -> ((CounterDataPointSnapshot) point.get()).getValue())
                    .tags(series.tags)
                    .description(help)
                    .register(registry);
        } else {
            meter = Gauge.builder(
                            series.name,
                            latest,
                            point -> point.get() instanceof GaugeDataPointSnapshot gauge ? gauge.getValue() : 1)
                    .tags(series.tags)
                    .description(help)
                    .register(registry);
        }
        return new Reading(meter, latest::set);
    }
}
