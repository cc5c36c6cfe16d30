/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Writes metrics in the formats of Prometheus: those of the node, of its JVM, and what the application counts with
 * Micrometer's global registry.
 *
 * <p>Safe from any thread. Closing it ends the measurements of the JVM.
 */
public final class MetricsText implements AutoCloseable {

    private final PrometheusMeterRegistry ofJvm = newRegistry();
    private final PrometheusMeterRegistry withApplication = newRegistry();
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final ExpositionFormats formats = ExpositionFormats.init();

    /** Starts to measure the JVM. */
    public MetricsText() {
        final CompositeMeterRegistry both = new CompositeMeterRegistry(Clock.SYSTEM, List.of(ofJvm, withApplication));
        collections.bindTo(both);
        new JvmMemoryMetrics().bindTo(both);
        new JvmThreadMetrics().bindTo(both);
        new ProcessorMetrics().bindTo(both);
        new FileDescriptorMetrics().bindTo(both);
        new UptimeMetrics().bindTo(both);
        Metrics.addRegistry(withApplication);
    }

    private static PrometheusMeterRegistry newRegistry() {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        // Their names contradict Prometheus' conventions; process_cpu_usage and system_cpu_usage remain.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        return registry;
    }

    /** There is no protobuf: every Prometheus reads text, and no metric here is a native histogram. */
    public enum Format {
        PLAIN,
        OPEN_METRICS
    }

    /** A text with its media type. */
    public record Page(String contentType, byte[] bytes) {}

    /**
     * The metrics as text.
     *
     * @param isWithApplication whether to add the meters of the application, whose tags may hold its data
     */
    public Page write(final List<MetricSnapshot> ofNode, final boolean isWithApplication, final Format format) {
        final MetricSnapshots.Builder all = MetricSnapshots.builder();
        ofNode.forEach(all::metricSnapshot);
        (isWithApplication ? withApplication : ofJvm)
                .getPrometheusRegistry()
                .scrape()
                .forEach(all::metricSnapshot);
        final ExpositionFormatWriter writer = switch (format) {
            case PLAIN -> formats.getPrometheusTextFormatWriter();
            case OPEN_METRICS -> formats.getOpenMetricsTextFormatWriter();
        };
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            writer.write(text, all.build());
        } catch (final IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new Page(writer.getContentType(), text.toByteArray());
    }

    @Override
    public void close() {
        Metrics.removeRegistry(withApplication);
        collections.close();
        withApplication.close();
        ofJvm.close();
    }
}
