/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.faults.Sickness;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Writes to a map on each healthy node, and notes the longest time in which one of them got no write through. */
final class ServiceWatch {

    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(150);

    private static final String VALUE = "x".repeat(Sickness.SHORT_FRAME_BYTES);
    private static final int STEPS_BETWEEN_UNWATCHED_WRITES = 25;

    private static final class Writer {
        private CompletableFuture<?> write;
        private Duration servedAt;
    }

    private final SimulatedCluster cluster;
    private final ServicePerNode<ReplicatedMap<String, String>> maps;
    private final TreeMap<NodeId, Writer> writers = new TreeMap<>();
    private final List<String> exclusions = new ArrayList<>();
    private Duration longestGap = Duration.ZERO;
    private String longestGapPlace = "";
    private long writes;

    ServiceWatch(final SimulatedCluster cluster, final ServicePerNode<ReplicatedMap<String, String>> maps) {
        this.cluster = cluster;
        this.maps = maps;
    }

    /** From now on, these nodes must be served and must stay on one ring. */
    void watch(final NodeSet nodes) {
        writers.keySet().removeIf(node -> !nodes.contains(node));
        for (final NodeId node : nodes) {
            writers.computeIfAbsent(node, same -> {
                final Writer writer = new Writer();
                writer.servedAt = cluster.now();
                return writer;
            });
        }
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
            cluster.runFor(STEP);
            writers.forEach(this::look);
            cluster.up().minus(NodeSet.copyOf(writers.keySet())).forEach(this::writeUnwatched);
        }
        return true;
    }

    /** Sick nodes have clients too, whose writes may wait for ever. */
    private void writeUnwatched(final NodeId node) {
        if (cluster.random().nextInt(STEPS_BETWEEN_UNWATCHED_WRITES) == 0) {
            maps.on(node.value()).put("key " + node, VALUE);
        }
    }

    private void look(final NodeId node, final Writer writer) {
        final Duration gap = cluster.now().minus(writer.servedAt);
        if (gap.compareTo(longestGap) > 0) {
            longestGap = gap;
            longestGapPlace = "on node " + node + " from " + writer.servedAt;
        }
        if (writer.write != null && writer.write.isDone()) {
            if (!writer.write.isCompletedExceptionally()) {
                writer.servedAt = cluster.now();
                writes++;
            }
            writer.write = null;
        } else if (writer.write == null && gap.compareTo(BETWEEN_WRITES) >= 0) {
            writer.write = maps.on(node.value()).put("key " + node, VALUE).toCompletableFuture();
        }
        final NodeSet lost = NodeSet.copyOf(writers.keySet())
                .minus(cluster.view(node.value()).members());
        if (!lost.isEmpty() && exclusions.isEmpty()) {
            exclusions.add("node " + node + " has lost the healthy nodes " + lost + " at " + cluster.now());
        }
    }

    Duration longestGap() {
        return longestGap;
    }

    String longestGapPlace() {
        return longestGapPlace;
    }

    /** The first time that one watched node was on a ring without another; empty if that never happened. */
    List<String> exclusions() {
        return exclusions;
    }

    long writes() {
        return writes;
    }
}
