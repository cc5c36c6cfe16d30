/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The metrics of clients. Each node names only its own, so that sums over all nodes count each client once. */
final class ClientMetrics {

    private ClientMetrics() {}

    static void addTo(final MetricFamilies families, final List<ClientUse> all) {
        final List<ClientUse> own =
                all.stream().filter(client -> client.ageMs() != null).toList();
        families.gauge("client_sessions", "Sessions that clients have with this node.", own.size());
        families.gauge(
                "client_sessions_orphaned",
                "Sessions that have lost their node, and have not found another yet.",
                all.stream()
                        .filter(client -> client.standing().equals(ClientUse.ORPHAN))
                        .count());
        families.gauge("client_locks_held", "Locks that a client of this node holds.", byName(own, ClientUse::holds));
        families.gauge(
                "client_locks_awaited",
                "Locks and elections in which a client of this node waits.",
                byName(own, ClientUse::waits));
        families.gauge(
                "client_consumers",
                "Consumers that a client of this node has in queues.",
                byName(own, ClientUse::consumers));
        final Map<Labels, Double> leaders = new HashMap<>();
        own.forEach(client -> client.leads()
                .forEach(election -> leaders.put(Labels.of("client", client.name(), "election", election), 1.0)));
        families.gauge("client_leader", "1 for each election that a client of this node leads.", leaders);
    }

    private static Map<Labels, Double> byName(final List<ClientUse> clients, final ToIntFunction<ClientUse> count) {
        return clients.stream()
                .filter(client -> client.name() != null && count.applyAsInt(client) > 0)
                .collect(Collectors.groupingBy(
                        client -> Labels.of("client", client.name()), Collectors.summingDouble(count::applyAsInt)));
    }
}
