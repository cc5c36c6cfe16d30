/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException.BadValue;
import com.typesafe.config.ConfigValueFactory;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeConfig;
import io.totemic.discovery.DiscoveredNode;
import io.totemic.discovery.core.ClusterState;
import io.totemic.discovery.core.ListedNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.storage.MigratedFiles;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/** The node of an application whose {@code totemic.cluster} has no nodelist, because DNS has it. */
final class DiscoveredCluster implements DiscoveredNode {

    private static final String NODES = "nodelist";
    private static final String WAIT_FOR_ALL = "quorum.wait_for_all";

    private final Config system;
    private final Config cluster;
    private final NodeFacade node;
    private final BiFunction<Supplier<TotemicSettings>, Config, CompletionStage<Done>> start;
    private final Supplier<RunningSettings> running;

    /** The roster that {@link #knowsCluster} has found last. */
    private volatile Optional<Roster> stored = Optional.empty();

    /**
     * For a node that is not started yet.
     *
     * @param system the configuration of the actor system
     * @param start starts the node with these settings, which come from these sections; fails if there are none
     * @param running the settings of the node when it is started
     * @throws com.typesafe.config.ConfigException if a key is missing or invalid, with its origin
     * @throws io.totemic.config.ConfigException with all errors in the settings of the cluster
     * @throws io.totemic.storage.NoStateDirectoryException if no state directory is set
     */
    DiscoveredCluster(
            final Config system,
            final NodeFacade node,
            final BiFunction<Supplier<TotemicSettings>, Config, CompletionStage<Done>> start,
            final Supplier<RunningSettings> running) {
        this.system = system;
        this.node = node;
        this.start = start;
        this.running = running;
        cluster = system.getConfig("totemic.cluster");
        if (cluster.hasPath(NODES)) {
            throw new BadValue(
                    cluster.getValue(NODES).origin(),
                    "totemic.cluster." + NODES,
                    "must not be set with totemic.discovery.dns.name");
        }
        // Mistakes show now, and not only when DNS has listed the nodes.
        final NodeId any = NodeId.of(1);
        final ClusterConfig config = settings(any, new TreeMap<>(Map.of(any, new ListedNode("127.0.0.1", 1))), true)
                .cluster();
        final var _ = StateDirectory.ofAllNodes(config.system().stateDir());
    }

    private TotemicSettings settings(
            final NodeId self, final SortedMap<NodeId, ListedNode> nodes, final boolean isNew) {
        Config first = with(cluster, nodes);
        if (isNew && !first.hasPath(WAIT_FOR_ALL)) {
            // A new node does not know whether there is a cluster already. If many new nodes cannot reach it, they must
            // not be quorate beside it. The first proposal in a quorate ring ends this.
            first = first.withValue(WAIT_FOR_ALL, ConfigValueFactory.fromAnyRef(1));
        }
        return TotemicSettings.of(system.withValue("totemic.cluster", first.root())
                .withValue("totemic.node-id", ConfigValueFactory.fromAnyRef(Long.parseLong(self.toString()))));
    }

    private static Config with(final Config sections, final SortedMap<NodeId, ListedNode> nodes) {
        final List<Map<String, Object>> listed = nodes.entrySet().stream()
                .map(each -> Map.<String, Object>of(
                        "nodeid", Long.parseLong(each.getKey().toString()),
                        "ring0_addr", each.getValue().address(),
                        "quorum_votes", each.getValue().votes()))
                .toList();
        return sections.withValue(NODES, ConfigValueFactory.fromMap(Map.of("node", listed)));
    }

    @Override
    public Optional<NodeId> selfIn(final SortedMap<NodeId, String> nodes) {
        final long configured = system.getLong("totemic.node-id");
        return nodes.keySet().stream()
                .filter(each -> configured == 0
                        ? isOfThisHost(nodes.get(each))
                        : each.toString().equals(String.valueOf(configured)))
                .findFirst();
    }

    private static boolean isOfThisHost(final String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public boolean knowsCluster(final NodeId self) {
        final ClusterConfig config = settings(self, new TreeMap<>(Map.of(self, new ListedNode("127.0.0.1", 1))), true)
                .cluster();
        final Optional<Path> directory = StateDirectory.find(config, self);
        if (directory.isEmpty()) {
            // The start refuses this node, whereas a failure here would be tried again for ever.
            return false;
        }
        final RosterFile.Found found = new RosterFile(MigratedFiles.in(directory.get()), self).read();
        // The roster of a trial run must not stand in for the nodes that a first start waits for.
        stored = found.record()
                .map(RosterRecord::agreed)
                .filter(roster -> !found.identity().cluster().isKnown()
                        || found.clusterName().equals(config.totem().clusterName()))
                .filter(roster -> 2 * roster.votes().size() > system.getInt("totemic.discovery.dns.initial-nodes"));
        return stored.isPresent();
    }

    @Override
    public CompletionStage<Done> start(final NodeId self, final SortedMap<NodeId, ListedNode> nodes) {
        final TreeMap<NodeId, ListedNode> listed = new TreeMap<>(nodes);
        // Nodes that have come since must not deny the cluster its quorum before they run.
        stored.filter(roster -> roster.votes().getOrDefault(self, 0) > 0)
                .ifPresent(roster -> listed.replaceAll((id, node) ->
                        new ListedNode(node.address(), roster.votes().getOrDefault(id, 0))));
        return start.apply(() -> settings(self, listed, stored.isEmpty()), with(cluster, listed));
    }

    @Override
    public CompletionStage<ClusterState> state() {
        return node.view().thenApply(view -> {
            final RunningSettings settings = running.get();
            return new ClusterState(
                    nodesOf(settings.running()),
                    view.membership().members(),
                    view.verdict().state(),
                    settings.isAgreed());
        });
    }

    private static SortedMap<NodeId, ListedNode> nodesOf(final ClusterConfig config) {
        final TreeMap<NodeId, ListedNode> nodes = new TreeMap<>();
        for (final NodeConfig each : config.nodeList().nodes()) {
            nodes.put(each.nodeId(), new ListedNode(each.address(), each.quorumVotes()));
        }
        return nodes;
    }

    @Override
    public void changeAlone(final ClusterState from, final SortedMap<NodeId, ListedNode> nodes) {
        final ClusterConfig expected = running.get().running();
        if (nodesOf(expected).equals(from.configured())) {
            running.get().changeAlone(expected, with(running.get().shared(), nodes));
        }
    }

    @Override
    public CompletionStage<ReloadResult> propose(final SortedMap<NodeId, ListedNode> nodes) {
        return running.get().propose(with(running.get().shared(), nodes));
    }
}
