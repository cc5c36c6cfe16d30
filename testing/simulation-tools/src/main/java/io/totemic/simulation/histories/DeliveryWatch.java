/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.ByteGroup;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Sends messages to a group that has a member on each node. Notes the longest time in which a healthy node delivered
 * none or had no quorum, and whether one healthy node has lost another.
 */
final class DeliveryWatch {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final byte[] MESSAGE = new byte[100];

    /** The longest times of one part of a history. */
    record Gaps(Duration delivery, Duration quorum) {}

    private final SimulatedCluster cluster;
    private final ServicePerNode<CompletableFuture<ByteGroup>> members;
    private final TreeMap<NodeId, Duration> deliveredAt = new TreeMap<>();
    private final TreeMap<NodeId, Duration> quorateAt = new TreeMap<>();
    private NodeSet healthy = NodeSet.EMPTY;
    private Duration deliveryGap = Duration.ZERO;
    private Duration quorumGap = Duration.ZERO;
    private Optional<String> exclusion = Optional.empty();

    /** For this cluster, in which all nodes are down. */
    DeliveryWatch(final SimulatedCluster cluster) {
        this.cluster = cluster;
        members = cluster.openOnEach(node -> node.joinBytes(
                        "orders", events -> onEvents(node.self(), events), Runnable::run, 0)
                .toCompletableFuture());
    }

    private void onEvents(final NodeId node, final List<MemberEvent> events) {
        if (events.stream().anyMatch(MemberEvent.Delivered.class::isInstance)) {
            if (healthy.contains(node)) {
                deliveryGap = longer(deliveryGap, deliveredAt.get(node));
            }
            deliveredAt.put(node, cluster.now());
        }
    }

    /** From now on, these nodes must deliver and must stay on one ring. */
    void watch(final NodeSet nodes) {
        for (final NodeId node : nodes.minus(healthy)) {
            deliveredAt.put(node, cluster.now());
            quorateAt.put(node, cluster.now());
        }
        healthy = nodes;
    }

    /** Whether exactly these nodes are one quorate ring, and have all delivered a message since {@code since}. */
    boolean serve(final NodeSet nodes, final Duration since) {
        return nodes.asList().stream()
                .allMatch(node -> cluster.view(node.value()).isQuorate()
                        && cluster.view(node.value()).members().equals(nodes)
                        && members.on(node.value()).isDone()
                        && deliveredAt.getOrDefault(node, since).compareTo(since) > 0);
    }

    void runFor(final Duration time) {
        runUntil(() -> false, time);
    }

    /** Returns whether the condition held before the time was over. */
    boolean runUntil(final BooleanSupplier condition, final Duration atMost) {
        final Duration end = cluster.now().plus(atMost);
        while (!condition.getAsBoolean()) {
            if (cluster.now().compareTo(end) >= 0) {
                return false;
            }
            final NodeId sender = healthy.get(cluster.random().nextInt(healthy.size()));
            members.on(sender.value()).join().offer(MESSAGE);
            cluster.runFor(STEP);
            healthy.forEach(this::look);
        }
        return true;
    }

    private void look(final NodeId node) {
        deliveryGap = longer(deliveryGap, deliveredAt.get(node));
        quorumGap = longer(quorumGap, quorateAt.get(node));
        if (cluster.view(node.value()).isQuorate()) {
            quorateAt.put(node, cluster.now());
        }
        final NodeSet lost = healthy.minus(cluster.view(node.value()).members());
        if (!lost.isEmpty() && exclusion.isEmpty()) {
            exclusion = Optional.of("node " + node + " has lost the healthy nodes " + lost + " at " + cluster.now());
        }
    }

    private Duration longer(final Duration gap, final Duration since) {
        final Duration current = cluster.now().minus(since);
        return current.compareTo(gap) > 0 ? current : gap;
    }

    /** The longest gaps since the last call. */
    Gaps takeGaps() {
        final Gaps gaps = new Gaps(deliveryGap, quorumGap);
        deliveryGap = Duration.ZERO;
        quorumGap = Duration.ZERO;
        return gaps;
    }

    /** The first time that one healthy node was on a ring without another. */
    Optional<String> exclusion() {
        return exclusion;
    }
}
