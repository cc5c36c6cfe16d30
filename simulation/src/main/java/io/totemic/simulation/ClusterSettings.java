/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.config.TotemConfig;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.schedule.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Settings of a cluster that a test drives.
 *
 * @param cluster configuration of each node; the 1 to 64 nodes have the ids 1, 2, 3, ... Whatever is configured, frames
 *     are not encrypted, and travel over the simulated network
 * @param hasSystemPerNode whether each node has its own actor system, in which {@code Totemic.get} finds it
 */
@InternalApi
public record ClusterSettings(ClusterConfig cluster, boolean hasSystemPerNode) {

    /** A resource with keys for all tests on its class path. */
    private static final String SHARED_KEYS = "totemic-simulation.properties";

    public ClusterSettings {
        final List<NodeId> ids = List.copyOf(cluster.nodeList().nodeIds());
        requireInRange(ids.size());
        if (!ids.equals(
                LongStream.rangeClosed(1, ids.size()).mapToObj(NodeId::of).toList())) {
            throw new IllegalArgumentException("the ids of the nodes are " + ids + ", must be 1.." + ids.size());
        }
    }

    /**
     * The cluster of a test. A key that neither {@code totem} nor {@value #SHARED_KEYS} sets has the default of an
     * embedded node.
     *
     * @param nodes 1 to 64
     * @param totem keys of corosync.conf's section totem and their values, and the other keys of {@link Scenario#totem}
     */
    public ClusterSettings(final int nodes, final SortedMap<String, String> totem, final boolean hasSystemPerNode) {
        this(ofRealNodes(nodes, withSharedKeys(totem)), hasSystemPerNode);
    }

    /** The cluster of one of Totemic's own histories: a token timeout of 1 s and no silence, unless the keys differ. */
    public static ClusterSettings withShortTimeouts(final int nodes, final SortedMap<String, String> totem) {
        return new ClusterSettings(
                ClusterConfig.fromText(SimulatedConfig.corosyncConf(requireInRange(nodes), totem)), false);
    }

    /** The configuration of so many embedded nodes with these keys. */
    public static ClusterConfig ofRealNodes(final int nodes, final SortedMap<String, String> totem) {
        return ClusterConfig.fromText(SimulatedConfig.corosyncConfOfRealNodes(requireInRange(nodes), totem));
    }

    private static SortedMap<String, String> withSharedKeys(final SortedMap<String, String> totem) {
        final Properties shared = new Properties();
        try (InputStream file = ClusterSettings.class.getClassLoader().getResourceAsStream(SHARED_KEYS)) {
            if (file != null) {
                shared.load(file);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + SHARED_KEYS + " from the class path", e);
        }
        final SortedMap<String, String> keys = new TreeMap<>(totem);
        shared.stringPropertyNames()
                .forEach(key -> keys.putIfAbsent(key, shared.getProperty(key).strip()));
        return keys;
    }

    /** After this time, the other nodes have noticed that a node is silent. */
    public Duration detection() {
        final TotemConfig totem = cluster.totem();
        return Duration.ofMillis(totem.silenceMs() > 0 ? totem.silenceMs() : totem.tokenMs());
    }

    /** After this time, the locks and offices of a silent node have passed on. */
    public Duration takeover() {
        final TotemConfig totem = cluster.totem();
        // Without silence, the token of an idle ring may rest for a fifth of its timeout, and so may the lease.
        return totem.silenceMs() > 0
                ? detection().plusSeconds(1)
                : detection().multipliedBy(7).dividedBy(5).plusMillis(totem.consensusMs());
    }

    /** Number of configured nodes. */
    public int nodes() {
        return cluster.nodeList().nodes().size();
    }

    private static int requireInRange(final int nodes) {
        if (nodes < 1 || nodes > Scenario.NODES_MAX) {
            throw new IllegalArgumentException("nodes is " + nodes + ", must be 1.." + Scenario.NODES_MAX);
        }
        return nodes;
    }
}
