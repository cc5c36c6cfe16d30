/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapType;
import io.totemic.cmap.core.CmapValue;
import io.totemic.cmap.core.WritableKeys;
import io.totemic.config.ClusterConfig;
import io.totemic.config.TotemConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.ipc.core.tool.ClusterLink;
import io.totemic.ipc.core.tool.ClusterNames;
import io.totemic.journal.HostConditions;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The configuration of a node as its clients see it. A reload replaces it while they are served. Its keys change in the
 * order in which Corosync changes them, because Pacemaker and others wait for its marks.
 *
 * <p>Thread-safe. Source: cmap_keys(7), config.
 */
public final class ServedConfiguration {

    private static final String TOTEM_RELOADING = "config.totemconfig_reload_in_progress";
    private static final String RELOADING = "config.reload_in_progress";
    private static final String STATUS = "config.reload_status";
    private static final String ERROR = "config.reload_error_message";
    private static final int OK = 1;
    private static final long PATIENCE_MIN_MS = 10_000;

    private volatile ClusterConfig cluster;
    private SortedMap<String, WrittenKeys.Value> written;
    private volatile NodeId self;
    private ActorRef<Cmap.Command> cmap;
    private SortedMap<String, CmapValue> keys = Collections.emptySortedMap();
    private SortedMap<NodeId, Long> versions = Collections.emptySortedMap();
    private volatile ClusterAddresses addresses;
    private volatile HostConditions host;

    /**
     * The configuration at the start of a node.
     *
     * @param cluster its settings
     * @param written the keys in its configuration file, which clients can read; empty if there is no file
     */
    public ServedConfiguration(final ClusterConfig cluster, final SortedMap<String, WrittenKeys.Value> written) {
        this.cluster = cluster;
        this.written = written;
    }

    /** Resolves the names of the nodes, which may take long. Called before clients are served. */
    synchronized void open(final NodeId node, final HostConditions conditions) {
        host = conditions;
        self = node;
        resolve();
    }

    private void resolve() {
        addresses = ClusterAddresses.of(cluster);

        keys = ConfigurationKeys.of(cluster, self, written);
    }

    /** The settings at the start or of the last reload. */
    synchronized ClusterConfig cluster() {
        return cluster;
    }

    /**
     * For how long a client may stand still while others wait for it: as long as the cluster would wait for a whole
     * host. Takes no lock, because a reload holds it while it resolves names.
     */
    long patienceNs() {
        final TotemConfig totem = cluster.totem();
        return TimeUnit.MILLISECONDS.toNanos(Math.max(PATIENCE_MIN_MS, (long) totem.tokenMs() + totem.consensusMs()));
    }

    ClusterAddresses addresses() {
        return addresses.with(host.addresses());
    }

    /** The addresses on each link, the lowest first. */
    List<ClusterAddresses> addressesOnLinks() {
        final ClusterAddresses lowest = addresses();
        return cluster.links().numbers().stream()
                .map(link -> link == lowest.link() ? lowest : ClusterAddresses.on(link, self, host.links()))
                .toList();
    }

    /** The links as tools show them. A single link counts as connected to the {@code members} of the ring. */
    List<ClusterLink> links(final String transport, final NodeSet members) {
        final LinkState state = host.links();
        final List<ClusterLink> links = new ArrayList<>();
        for (final ClusterAddresses on : addressesOnLinks()) {
            final SortedSet<NodeId> connected = state.reachedOver(link -> link == on.link());
            connected.add(self);
            final SortedMap<NodeId, String> texts = on.texts();
            if (cluster.links().isRedundant()) {
                cluster.nodeList().nodes().forEach(node -> texts.putIfAbsent(node.nodeId(), node.addressOn(on.link())));
            }
            final Map<NodeId, Integer> mtuBytes = state.links().stream()
                    .filter(status -> status.link() == on.link())
                    .collect(Collectors.toMap(LinkStatus::peer, LinkStatus::mtuBytes));
            links.add(new ClusterLink(
                    self,
                    transport,
                    on.link(),
                    texts,
                    state.isRedundant() ? NodeSet.copyOf(connected) : members,
                    mtuBytes));
        }
        return links;
    }

    ClusterNames names() {
        return addresses().names(cluster, self);
    }

    synchronized String transport() {
        return Optional.ofNullable(keys.get("totem.transport"))
                .map(CmapValue::text)
                .orElse("knet");
    }

    /** Writes all keys to the map, which is empty. Later changes follow. */
    synchronized void publishTo(final ActorRef<Cmap.Command> map) {
        cmap = map;
        cmap.tell(new Cmap.Publish(keys));
    }

    /**
     * The node has reloaded its file. May take long, because it resolves the names of the nodes.
     *
     * @param newCluster see the constructor
     * @param newWritten see the constructor
     */
    public synchronized void change(
            final ClusterConfig newCluster, final SortedMap<String, WrittenKeys.Value> newWritten) {
        cluster = newCluster;
        written = newWritten;
        if (cmap == null) {
            return;
        }
        final TreeMap<String, CmapValue> changes = new TreeMap<>();
        keys.keySet().forEach(key -> changes.put(key, null));
        // What a client has set ends with a reload.
        changes.put(WritableKeys.DEBUG, null);
        resolve();
        changes.putAll(keys);
        publish(ERROR, null);
        publish(TOTEM_RELOADING, CmapValue.u8(1));
        publish(RELOADING, CmapValue.u8(1));
        cmap.tell(new Cmap.Publish(changes));
        publish(STATUS, CmapValue.integer(CmapType.I32, OK));
        publish(TOTEM_RELOADING, CmapValue.u8(0));
        publish(RELOADING, CmapValue.u8(0));
    }

    /** The members have told the {@code config_version} of their files. */
    public synchronized void changeVersions(final SortedMap<NodeId, Long> told) {
        versions = told;
        publishVersions(NodeSet.copyOf(told.keySet()));
    }

    /** Writes the versions of these nodes to the map, in the order in which they were told. */
    synchronized void publishVersions(final NodeSet nodes) {
        if (cmap != null) {
            nodes.forEach(node -> publish(
                    "runtime.members." + node + ".config_version", CmapValue.u64(versions.getOrDefault(node, 0L))));
        }
    }

    private void publish(final String key, final CmapValue value) {
        final TreeMap<String, CmapValue> one = new TreeMap<>();
        one.put(key, value);
        cmap.tell(new Cmap.Publish(one));
    }
}
