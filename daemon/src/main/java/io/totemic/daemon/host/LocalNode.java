/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.host;

import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeConfig;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.node.HostName;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Determines which node of the nodelist runs on this host: the one that was named, else the one with the name of this
 * host, unless the addresses of this host all belong to one other node.
 *
 * <p>Source: corosync.conf(5), nodelist.
 */
public final class LocalNode {

    private static final long LOOK_AGAIN_MS = 1000;

    private final String configFile;
    private final ClusterConfig config;
    private final HostName host;
    private final Predicate<String> isHere;

    LocalNode(
            final String configFile, final ClusterConfig config, final HostName host, final Predicate<String> isHere) {
        this.host = host;
        this.configFile = configFile;
        this.config = Objects.requireNonNull(config, "config");
        this.isHere = isHere;
    }

    /** Checks the network interfaces and the name of this host. */
    public static LocalNode of(final String configFile, final ClusterConfig config) {
        return new LocalNode(configFile, config, HostName.ofThisHost(), HostName::isLocal);
    }

    /**
     * The node with that id.
     *
     * @throws StartFailure if it is not in the nodelist
     */
    public NodeId named(final long unsignedId) throws StartFailure {
        if (unsignedId < 1 || unsignedId > NodeId.MAX) {
            throw refused("--node-id is " + unsignedId + ", must be 1.." + NodeId.MAX);
        }
        final NodeId nodeId = NodeId.of(unsignedId);
        if (config.nodeList().find(nodeId).isEmpty()) {
            throw refused("nodelist has no node " + nodeId + ", only "
                    + list(config.nodeList().nodes()));
        }
        return nodeId;
    }

    /**
     * The only node that has the name of this host, or else an address of it.
     *
     * @throws StartFailure if there is none or more than one
     */
    public NodeId found() throws StartFailure {
        final List<NodeConfig> here = here();
        if (here.isEmpty()) {
            throw refused(noneHere());
        }
        if (here.size() > 1) {
            throw refused("nodelist has several nodes with an address of this host, select one with --node-id: "
                    + here.stream().map(this::withReason).collect(Collectors.joining(", ")));
        }
        return here.get(0).nodeId();
    }

    /**
     * Like {@link #found()}, but waits while there is none: a network interface or a name server may become available
     * after the node was started.
     *
     * @param onWait receives the reason once, if it has to wait
     */
    public NodeId awaited(final Consumer<String> onWait) throws StartFailure, InterruptedException {
        if (here().isEmpty()) {
            onWait.accept(configFile + ": " + noneHere() + "; waiting until this host has one of their addresses");
            while (here().isEmpty()) {
                Thread.sleep(LOOK_AGAIN_MS);
            }
        }
        return found();
    }

    private List<NodeConfig> here() {
        final List<NodeConfig> named = host.among(config.nodeList().nodes(), LocalNode::nameOf);

        final List<NodeConfig> addressed = config.nodeList().nodes().stream()
                .filter(node -> !addressesHere(node).isEmpty())
                .toList();
        final List<NodeConfig> both = addressed.stream().filter(named::contains).toList();
        if (!both.isEmpty()) {
            return both;
        }
        // The host db may be db.north or db.south. If it has the address of neither yet, the node waits.
        return named.size() == 1 && (addressed.size() != 1 || outranks(named.get(0), addressed.get(0)))
                ? named
                : addressed;
    }

    /** A name can mislead too: the host db.dr is not the node db, and namespaces share the name of their host. */
    private boolean outranks(final NodeConfig named, final NodeConfig addressed) {
        return addressesHere(addressed).stream().allMatch(found -> host.outranks(named.address(), found));
    }

    private static String nameOf(final NodeConfig node) {
        return node.name().isEmpty() ? node.address() : node.name();
    }

    private List<String> addressesHere(final NodeConfig node) {
        return node.ringAddresses().stream()
                .filter(address -> !address.isEmpty() && isHere.test(address))
                .toList();
    }

    private String withReason(final NodeConfig node) {
        return node.nodeId() + " (" + Shown.text(String.join(", ", addressesHere(node))) + ")";
    }

    /**
     * One sentence for each address of this node that this host lacks although it has that of another node on the same
     * link, as when two addresses were swapped. May wait for a name server.
     */
    public List<String> mixUps(final NodeId self) {
        final NodeConfig own = config.nodeList().find(self).orElseThrow();
        final List<String> mixUps = new ArrayList<>();
        for (final int link : config.links().numbers()) {
            if (!isHere.test(own.addressOn(link))) {
                config.nodeList().nodes().stream()
                        .filter(node -> isHere.test(node.addressOn(link)))
                        .forEach(other -> mixUps.add(Shown.text(configFile + ": ring" + link + "_addr of node " + self
                                + " is " + own.addressOn(link) + ", but this host has " + other.addressOn(link)
                                + ", which is listed for node " + other.nodeId())));
            }
        }
        return mixUps;
    }

    private String noneHere() {
        return "nodelist has no node with an address or the name of this host, select one with --node-id: "
                + list(config.nodeList().nodes());
    }

    private StartFailure refused(final String sentence) {
        return new StartFailure(ExitStatus.CONFIGURATION, configFile + ": " + sentence);
    }

    private static String list(final List<NodeConfig> nodes) {
        return nodes.stream().map(node -> node.nodeId().toString()).collect(Collectors.joining(", "));
    }
}
