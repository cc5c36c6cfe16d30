/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.TotemicNode;
import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The hosts of the cluster: which of them the nodelist names, and which are paused. */
final class Hosts {
    /** The token of a busy ring never rests, so a faster network would only make a run cost more. */
    static final Duration HOP = Duration.ofMillis(5);

    private static final long JITTER_NS = 500_000L;
    private static final LinkConditions NETWORK = LinkConditions.CALM.delaying(HOP.toNanos() - JITTER_NS, JITTER_NS);

    private final SimulatedCluster cluster;
    private final BiFunction<NodeSet, Duration, ClusterConfig> fileOf;
    private final Map<NodeId, Duration> pausedUntil = new TreeMap<>();
    private final Map<NodeId, Duration> delays = new TreeMap<>();
    private final Map<NodeId, Duration> distantUntil = new TreeMap<>();
    private final List<Consumer<NodeId>> onPause = new ArrayList<>();
    private NodeSet nodes = NodeSet.EMPTY;
    private Duration consensusExtension = Duration.ZERO;
    private Duration disksHangUntil = Duration.ZERO;
    private Duration slowestWrite = Duration.ZERO;
    private Duration sessionsEndAt = Duration.ZERO;
    private long repairs;

    Hosts(final SimulatedCluster cluster, final BiFunction<NodeSet, Duration, ClusterConfig> fileOf) {
        this.cluster = cluster;
        this.fileOf = fileOf;
    }

    /** The nodes of the current configuration file. */
    NodeSet nodes() {
        return nodes;
    }

    NodeSet spares() {
        return cluster.all().minus(nodes);
    }

    /** Writes a configuration file with these nodes on each of their hosts. */
    void distribute(final NodeSet listed) {
        nodes = listed;
        final ClusterConfig file = fileOf.apply(listed, consensusExtension);
        listed.forEach(node -> cluster.host(node.value()).edit(file));
    }

    /** The files that are written from now on have a {@code consensus} that is so much longer than usual. */
    void extendConsensus(final Duration extension) {
        consensusExtension = extension;
    }

    void start(final NodeSet started) {
        started.forEach(node -> cluster.start(node.value()));
    }

    /** Switches these hosts off without a word to the others. */
    void crash(final NodeSet crashed) {
        crashed.forEach(node -> cluster.crash(node.value()));
    }

    /** Whether this start of a node has not ended yet. */
    boolean runs(final TotemicNode node) {
        final int id = node.self().value();
        return cluster.view(id).isUp() && cluster.totemic(id).equals(node);
    }

    void pause(final NodeId node, final Duration time) {
        cluster.pause(node.value(), time);
        pausedUntil.merge(node, cluster.now().plus(time), BinaryOperator.maxBy(Duration::compareTo));
        onPause.forEach(listener -> listener.accept(node));
    }

    /** Pauses the node again and again, until the hosts are healed. */
    void stall(final NodeId node, final Duration time, final Duration interval) {
        final long repairsBefore = repairs;
        cluster.every(interval, () -> {
            if (repairs == repairsBefore) {
                pause(node, time);
            }
        });
    }

    void whenPaused(final Consumer<NodeId> listener) {
        onPause.add(listener);
    }

    /** A pause ends with the process that it has stopped. */
    void onStarted(final NodeId node) {
        pausedUntil.remove(node);
    }

    boolean isPaused(final NodeId node) {
        return cluster.now().compareTo(pausedUntil.getOrDefault(node, Duration.ZERO)) < 0;
    }

    /** A client fails now. No repair ends its pause, or the session that it leaves behind. */
    void onClientFault() {
        sessionsEndAt = cluster.now().plus(TimeLimits.CLIENT);
    }

    /** Until this time, a lock may still be given to the session of a client that has failed. */
    Duration sessionsEndAt() {
        return sessionsEndAt;
    }

    /** Disks work again, but a write that has just begun may still take this long. */
    void awaitWritesAtNextRepair(final Duration hang) {
        disksHangUntil = Collections.max(List.of(disksHangUntil, cluster.now().plus(hang)));
    }

    /** A disk is slow until the next repair, and the write that begins just before it still takes this long. */
    void awaitWritesAfterNextRepair(final Duration write) {
        slowestWrite = Collections.max(List.of(slowestWrite, write));
    }

    /** Frames of this node take so much longer until the next repair. */
    void onDelay(final NodeId node, final Duration delay) {
        delays.put(node, delay);
    }

    /** Whether the last late frames of this node have arrived so recently that it may still be called distant. */
    boolean wasDistantLately(final NodeId node) {
        return cluster.now().compareTo(distantUntil.getOrDefault(node, Duration.ZERO)) < 0;
    }

    /** Waits for the end of all pauses and hung writes, and ends all other faults of the hosts and their network. */
    void heal() {
        repairs++;
        Stream.concat(pausedUntil.values().stream(), Stream.of(disksHangUntil))
                .max(Duration::compareTo)
                .filter(end -> end.compareTo(cluster.now()) > 0)
                .ifPresent(end -> cluster.runFor(end.minus(cluster.now())));
        cluster.heal().degrade(cluster.all(), cluster.all(), NETWORK);
        delays.forEach((node, delay) ->
                distantUntil.put(node, cluster.now().plus(delay).plus(TimeLimits.CLEARING_OF_DISTANCE)));
        delays.clear();
        if (!slowestWrite.isZero()) {
            cluster.runFor(slowestWrite);
            slowestWrite = Duration.ZERO;
        }
    }
}
