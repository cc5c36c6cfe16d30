/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.totemic.journal.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;

/** Collects metrics with their names and descriptions. All names begin with {@code totemic_}. */
final class MetricFamilies {

    private static final String PREFIX = "totemic_";
    private static final double NS_PER_S = TimeUnit.SECONDS.toNanos(1);

    private final List<MetricSnapshot> all = new ArrayList<>();

    private final BinaryOperator<String> shownValue;

    /** {@code shownValue} gets the name and the value of each label, and must keep different values apart. */
    MetricFamilies(final BinaryOperator<String> shownValue) {
        this.shownValue = shownValue;
    }

    private Labels shown(final Labels labels) {
        final Labels.Builder shown = Labels.builder();
        labels.forEach(label -> shown.label(label.getName(), shownValue.apply(label.getName(), label.getValue())));
        return shown.build();
    }

    List<MetricSnapshot> all() {
        return List.copyOf(all);
    }

    void gauge(final String name, final String help, final Number value) {
        gauge(name, help, Map.of(Labels.EMPTY, value.doubleValue()));
    }

    /** One value for each value of {@code label}. */
    void gauge(final String name, final String help, final String label, final Map<String, ? extends Number> values) {
        gauge(name, help, labelled(label, values));
    }

    /** One value for each set of labels. */
    void gauge(final String name, final String help, final Map<Labels, Double> values) {
        final GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, value) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(shown(labels))
                .value(value)
                .build()));
        all.add(gauge.build());
    }

    /** A constant 1 with labels that describe the node; the name is written with the suffix {@code _info}. */
    void info(final String name, final String help, final Labels labels) {
        all.add(InfoSnapshot.builder()
                .name(PREFIX + name)
                .help(help)
                .dataPoint(InfoDataPointSnapshot.builder().labels(labels).build())
                .build());
    }

    /** The name is written with the suffix {@code _total}. */
    void counter(final String name, final String help, final Number value) {
        counter(name, help, Map.of(Labels.EMPTY, value.doubleValue()));
    }

    /** One value for each value of {@code label}; the name is written with the suffix {@code _total}. */
    void counter(final String name, final String help, final String label, final Map<String, ? extends Number> values) {
        counter(name, help, labelled(label, values));
    }

    /** One value for each set of labels; the name is written with the suffix {@code _total}. */
    void counter(final String name, final String help, final Map<Labels, Double> values) {
        final CounterSnapshot.Builder counter =
                CounterSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, value) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                .labels(shown(labels))
                .value(value)
                .build()));
        all.add(counter.build());
    }

    /** Durations, in seconds. */
    void histogram(final String name, final String help, final Durations.Snapshot durations) {
        histogram(name, help, Map.of(Labels.EMPTY, durations));
    }

    /** One histogram for each set of labels. */
    void histogram(final String name, final String help, final Map<Labels, Durations.Snapshot> values) {
        final HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, durations) -> histogram.dataPoint(HistogramDataPointSnapshot.builder()
                .labels(shown(labels))
                .classicHistogramBuckets(bucketsOf(durations))
                .sum(durations.sumNs() / NS_PER_S)
                .build()));
        all.add(histogram.build());
    }

    private static ClassicHistogramBuckets bucketsOf(final Durations.Snapshot durations) {
        final double[] bounds = new double[durations.counts().length];
        for (int i = 0; i < durations.boundsNs().length; i++) {
            bounds[i] = durations.boundsNs()[i] / NS_PER_S;
        }
        bounds[bounds.length - 1] = Double.POSITIVE_INFINITY;
        return ClassicHistogramBuckets.of(bounds, durations.counts());
    }

    private static Map<Labels, Double> labelled(final String label, final Map<String, ? extends Number> values) {
        final Map<Labels, Double> points = new LinkedHashMap<>();
        values.forEach((key, value) -> points.put(Labels.of(label, key), value.doubleValue()));
        return points;
    }
}
