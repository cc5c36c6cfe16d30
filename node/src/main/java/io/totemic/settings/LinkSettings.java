/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import io.totemic.aeron.AeronLinkSettings;
import io.totemic.aeron.DataDestination;
import io.totemic.aeron.ReceiveBuffer;
import io.totemic.config.ClusterConfig;
import io.totemic.config.TransportConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkPlan;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;

/** Derives the settings of a node's link from the configuration of the cluster. */
public final class LinkSettings {

    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");

    private static final int SHORTEST_FRAME_BUDGET_BYTES = 1280;

    private LinkSettings() {}

    /** The settings that a node would have on this host, for the size of its buffers. Logs nothing. */
    public static AeronLinkSettings inAdvance(final ClusterConfig config) {
        final int grantedBytes = ReceiveBuffer.grantedBytes(wanted(config).windowBytes());
        return of(config, config.nodeList().nodes().getFirst().nodeId(), granted(config, grantedBytes));
    }

    public static AeronLinkSettings of(final ClusterConfig config, final NodeId self) {
        final WindowRule wanted = wanted(config);
        final int grantedBytes = ReceiveBuffer.grantedBytes(wanted.windowBytes());
        final WindowRule window = granted(config, grantedBytes);
        // Other systems are for development, where full speed does not matter.
        if (window.visitBytes() < wanted.visitBytes()
                && System.getProperty("os.name").equals("Linux")) {
            LOG.warn(
                    "The kernel buffers at most {} received bytes for a socket, {} are needed: this node sends at most"
                            + " {} bytes per token visit. Set net.core.rmem_max to {} or more on all nodes for full"
                            + " speed",
                    grantedBytes,
                    wanted.windowBytes(),
                    window.visitBytes(),
                    wanted.windowBytes());
        }
        if (wanted.isLimiting()) {
            LOG.warn(
                    "max_messages is {} and netmtu {}: this node sends at most {} bytes per token visit, which may be"
                            + " fewer than max_messages frames.",
                    config.totem().maxMessages(),
                    config.totem().netmtuBytes(),
                    wanted.visitBytes());
        }
        return of(config, self, window);
    }

    private static WindowRule wanted(final ClusterConfig config) {
        return WindowRule.of(config.totem().maxMessages(), frameBytes(config));
    }

    private static WindowRule granted(final ClusterConfig config, final int grantedBytes) {
        return WindowRule.of(config.totem().maxMessages(), frameBytes(config), grantedBytes);
    }

    /** A frame has at least this length. If packets are shorter, it takes several, each with headers of its own. */
    private static int frameBytes(final ClusterConfig config) {
        return Math.max(config.totem().netmtuBytes(), SHORTEST_FRAME_BUDGET_BYTES);
    }

    private static AeronLinkSettings of(final ClusterConfig config, final NodeId self, final WindowRule window) {
        final int port = config.totem().mcastPort();
        final TransportConfig transport = config.transport();
        return new AeronLinkSettings(
                self,
                LinkPlan.of(config.links(), config.nodeList().nodes()),
                config.totem().netmtuBytes(),
                window.windowBytes(),
                switch (transport.dataDestination()) {
                    case MULTI_DESTINATION -> new DataDestination.MultiDestination();
                    // Like Corosync's udp transport, which also uses the port below.
                    case MULTICAST ->
                        new DataDestination.Multicast(transport.multicastAddress(), port - 1, transport.multicastTtl());
                },
                transport.driverDirectory().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Path.of(transport.driverDirectory())));
    }
}
