/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException.BadValue;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.config.CorosyncConfParser;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.CpgSettings;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * The settings with which a node is started.
 *
 * @param cluster settings of the cluster, as in corosync.conf
 * @param self id of the node to start
 * @param groups limits of the group service
 */
public record TotemicSettings(
        ClusterConfig cluster, NodeId self, @InternalApi CpgSettings groups) {

    private static final String PATH = "totemic";

    /** Settings for the node {@code self} of {@code cluster}, with default limits. */
    public static TotemicSettings of(final ClusterConfig cluster, final NodeId self) {
        return new TotemicSettings(cluster, self, CpgSettings.DEFAULT);
    }

    /**
     * The settings under {@code totemic} in the configuration of an actor system. {@code reference.conf} describes the
     * keys.
     *
     * @throws com.typesafe.config.ConfigException if a key is missing or invalid, with its origin
     * @throws io.totemic.config.ConfigException with all errors in the settings of the cluster
     */
    public static TotemicSettings of(final Config system) {
        final Config totemic = system.getConfig(PATH);
        final long nodeId = totemic.getLong("node-id");
        if (nodeId < 1 || nodeId > 0xFFFF_FFFFL) {
            throw new BadValue(
                    totemic.getValue("node-id").origin(),
                    "totemic.node-id",
                    "is " + nodeId + ", must be 1..4294967295");
        }
        return new TotemicSettings(cluster(totemic), NodeId.of(nodeId), groups(totemic.getConfig("groups")));
    }

    private static ClusterConfig cluster(final Config totemic) {
        final String file = totemic.getString("corosync-conf");
        if (file.isEmpty()) {
            return CorosyncConfParser.parse("totemic.cluster", CorosyncText.of(totemic.getConfig("cluster")))
                    .orThrow();
        }
        try {
            return ClusterConfig.load(Path.of(file));
        } catch (final InvalidPathException | IOException e) {
            throw new BadValue(
                    totemic.getValue("corosync-conf").origin(), "totemic.corosync-conf", "cannot be read: " + e, e);
        }
    }

    /** Reads the block {@code totemic.groups}. */
    @InternalApi
    public static CpgSettings groups(final Config groups) {
        try {
            return new CpgSettings(
                    groups.getMemorySize("credit").toBytes(),
                    groups.getMemorySize("backlog-of-node").toBytes(),
                    groups.getMemorySize("backlog-of-ring").toBytes(),
                    groups.getDuration("stall").toNanos());
        } catch (final IllegalArgumentException e) {
            throw new BadValue(groups.origin(), "totemic.groups", e.getMessage(), e);
        }
    }
}
