/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.gateway.Gateway;
import io.totemic.keeper.Keeper;
import io.totemic.protocol.NodeId;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** What lies between simulated clients and the nodes: their gateways, and the events that belong to no node. */
final class ClientNetwork {
    private record Event(long atNs, long number, Runnable action) {}

    private final SimulatedCluster cluster;
    private final TreeSet<Event> events =
            new TreeSet<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::number));
    private final Map<NodeId, Gateway> gateways = new TreeMap<>();
    private final Map<NodeId, Keeper> keepers = new TreeMap<>();
    private final SplittableRandom secrets = new SplittableRandom(0);
    private int clients;
    private long lastNumber;

    ClientNetwork(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void onStarted(final NodeId node) {
        gateways.remove(node);
    }

    void startKeeper(final NodeId node) {
        keepers.put(node, Keeper.start(cluster.totemic(node.value())));
    }

    /** Empty while the node is down. */
    Optional<Gateway> gatewayOf(final NodeId node) {
        return Optional.of(node)
                .filter(cluster.up()::contains)
                .map(up -> gateways.computeIfAbsent(
                        up,
                        absent -> new Gateway(
                                cluster.totemic(up.value()),
                                Optional.ofNullable(keepers.get(up)).map(keeper -> keeper::keep),
                                () -> new UUID(secrets.nextLong(), secrets.nextLong()))));
    }

    /** Returns what cancels the event. */
    Runnable at(final long atNs, final Runnable action) {
        final Event event = new Event(atNs, ++lastNumber, action);
        events.add(event);
        return () -> events.remove(event);
    }

    boolean isIdle() {
        return events.isEmpty();
    }

    void runDue(final long nowNs) {
        while (!events.isEmpty() && events.first().atNs <= nowNs) {
            events.pollFirst().action.run();
        }
    }

    /** A name for the next client. */
    String nextName() {
        return "client-" + ++clients;
    }
}
