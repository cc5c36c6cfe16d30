/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.totemic.journal.Durations;
import io.totemic.journal.ServiceMeter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The metrics of the service that clients and the application get. */
final class ServiceMetrics {
    private static final double MS_PER_S = TimeUnit.SECONDS.toMillis(1);

    private ServiceMetrics() {}

    static void addTo(final MetricFamilies families, final ServiceMeter meter) {
        addCalls(families, meter);
        addLocalCalls(families, meter);
        // Prometheus sees no increase in a counter that it has never seen at 0, so those for alerts begin there.
        final Map<String, Long> refusals = new TreeMap<>(Map.of("401", 0L));
        meter.refusals().forEach((status, count) -> refusals.put(status.toString(), count));
        families.counter(
                "client_requests_refused",
                "Requests of clients that were refused before any call was made.",
                "status",
                refusals);
        families.gauge(
                "client_token_last_use_timestamp_seconds",
                "When a client has last used a token on this node, or 0 if none has since its start.",
                meter.tokens().stream()
                        .collect(Collectors.toMap(
                                token ->
                                        Labels.of("name", token.name(), "position", Integer.toString(token.position())),
                                token -> token.lastUseMs() / MS_PER_S)));

        final Map<ServiceMeter.Handshake, Long> counted = meter.handshakes();
        final Map<String, Long> handshakes = new TreeMap<>();
        for (final ServiceMeter.Handshake outcome : ServiceMeter.Handshake.values()) {
            handshakes.put(labelOf(outcome), counted.getOrDefault(outcome, 0L));
        }
        families.counter("tls_handshakes", "Handshakes of TLS that clients have begun.", "outcome", handshakes);
        families.histogram(
                "tls_handshake_seconds",
                "Time from the first bytes of a handshake until it is established.",
                meter.handshakeTimes().coarse());
        families.histogram(
                "state_sync_seconds",
                "Time that the disk takes to sync the file of a durable state.",
                meter.syncs().coarse());
    }

    private static void addCalls(final MetricFamilies families, final ServiceMeter meter) {
        final Map<Labels, Double> calls = new HashMap<>();
        meter.calls()
                .forEach((kind, count) -> calls.put(
                        Labels.of("call", kind.name(), "outcome", kind.outcome().label()), (double) count));
        families.counter("client_calls", "Calls of clients that this node has answered.", calls);
        final Map<Labels, Durations.Snapshot> times = new HashMap<>();
        meter.timesByCall().forEach((call, durations) -> times.put(Labels.of("call", call), durations.coarse()));
        families.histogram("client_call_seconds", "Time from the arrival of a whole call until its answer.", times);
    }

    private static void addLocalCalls(final MetricFamilies families, final ServiceMeter meter) {
        final Map<Labels, Double> calls = new HashMap<>();
        final Map<Labels, Durations.Snapshot> times = new HashMap<>();
        meter.local().totals().forEach((kind, outcomes) -> {
            final Labels call = Labels.of("call", labelOf(kind));
            outcomes.forEach((outcome, count) -> calls.put(call.add("outcome", outcome.label()), (double) count));
            times.put(call, meter.localTimes(kind).coarse());
        });
        families.counter("local_calls", "Calls that the application has made on its own node.", calls);
        families.histogram("local_call_seconds", "Time from such a call until its answer.", times);
    }

    private static String labelOf(final Enum<?> outcome) {
        return outcome.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
