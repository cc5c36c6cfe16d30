/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.quorum.VoteQuorum;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Stands for {@code corosync-qnetd} and the {@code corosync-qdevice} of each node, in a cluster with the option
 * {@code quorum.device.votes}. It chooses the largest ring that it sees; among equals the one that has the vote, or
 * else the lowest node. It gives the vote when the others have withdrawn theirs or have been silent for twelve seconds,
 * and stores nothing.
 */
public final class SimulatedQuorumDevice {

    private static final Duration SILENCE = Duration.ofSeconds(12);

    enum Vote {
        CAST,
        WITHHOLD,
        WAIT
    }

    private record Client(VoteQuorum.RingBegun ring, boolean mayCast, Duration heardAt) {}

    private final SimulatedCluster cluster;
    private final TreeMap<NodeId, Client> clients = new TreeMap<>();
    private NodeSet disconnected = NodeSet.EMPTY;
    private NodeSet frozen = NodeSet.EMPTY;
    private Duration downUntil = Duration.ZERO;

    private SimulatedQuorumDevice(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Runs the daemon on each node of {@code cluster}, now and whenever one starts. */
    public static SimulatedQuorumDevice of(final SimulatedCluster cluster) {
        final SimulatedQuorumDevice device = new SimulatedQuorumDevice(cluster);
        cluster.spawnOnEach("qdevice", node -> DeviceDaemon.create(node, device));
        return device;
    }

    /** These nodes no longer reach the server. */
    public SimulatedQuorumDevice disconnect(final int... nodes) {
        disconnected = disconnected.plus(SimulatedCluster.nodes(nodes));
        return this;
    }

    /** The daemons of these nodes fall silent, as if they were killed. */
    public SimulatedQuorumDevice freeze(final int... nodes) {
        frozen = frozen.plus(SimulatedCluster.nodes(nodes));
        return this;
    }

    /** The server restarts, which takes a second. Each daemon loses its vote, and the server forgets its choice. */
    public SimulatedQuorumDevice restart() {
        downUntil = cluster.now().plusSeconds(1);
        clients.clear();
        return this;
    }

    /** All daemons run, and reach the server. */
    public SimulatedQuorumDevice heal() {
        disconnected = NodeSet.EMPTY;
        frozen = NodeSet.EMPTY;
        return this;
    }

    boolean isFrozen(final NodeId node) {
        return frozen.contains(node);
    }

    Vote voteFor(final NodeId node, final VoteQuorum.RingBegun ring, final boolean isCasting) {
        if (disconnected.contains(node) || cluster.now().compareTo(downUntil) < 0) {
            return Vote.WITHHOLD;
        }
        final Duration now = cluster.now();
        clients.values().removeIf(client -> client.heardAt().plus(SILENCE).compareTo(now) < 0);
        if (isCasting && !clients.containsKey(node)) {
            // Its connection was closed, which ends its vote.
            return Vote.WITHHOLD;
        }
        clients.put(node, new Client(ring, isCasting, now));
        if (!clients.values().stream().allMatch(this::isConfirmedByItsMembers)) {
            return Vote.WAIT;
        }
        final Client best = Collections.max(
                clients.values(),
                Comparator.comparingInt(
                                (final Client client) -> client.ring().members().size())
                        .thenComparing(Client::mayCast));
        if (!best.ring().equals(ring)) {
            return Vote.WITHHOLD;
        }
        if (clients.values().stream()
                .anyMatch(client -> client.mayCast() && !client.ring().equals(ring))) {
            return Vote.WAIT;
        }
        clients.put(node, new Client(ring, true, now));
        return Vote.CAST;
    }

    private boolean isConfirmedByItsMembers(final Client client) {
        return client.ring().members().asList().stream()
                .allMatch(member -> clients.getOrDefault(member, client).ring().equals(client.ring()));
    }
}
