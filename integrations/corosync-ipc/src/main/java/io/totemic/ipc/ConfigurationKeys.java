/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.core.CmapStore;
import io.totemic.cmap.core.CmapType;
import io.totemic.cmap.core.CmapValue;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigType;
import io.totemic.config.LinkConfig;
import io.totemic.config.NodeConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.ipc.linux.Users;
import io.totemic.protocol.NodeId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The configuration as clients read it: the keys in the file, and those derived from them. Source: cmap_keys(7). */
final class ConfigurationKeys {

    private static final Map<ConfigType, CmapType> NUMBERS = Map.of(
            ConfigType.U8, CmapType.U8,
            ConfigType.U16, CmapType.U16,
            ConfigType.U32, CmapType.U32,
            ConfigType.U64, CmapType.U64,
            ConfigType.I32, CmapType.I32);

    private static final List<String> SERVICES =
            List.of("corosync_cmap", "corosync_cfg", "corosync_cpg", "corosync_quorum", "", "corosync_votequorum");

    private final TreeMap<String, CmapValue> keys = new TreeMap<>();

    private ConfigurationKeys() {}

    /**
     * All keys, in ascending order.
     *
     * @param written the keys in the configuration file; empty if there is no file
     */
    static SortedMap<String, CmapValue> of(
            final ClusterConfig cluster, final NodeId self, final SortedMap<String, WrittenKeys.Value> written) {
        final ConfigurationKeys configuration = new ConfigurationKeys();
        configuration.addEffective(cluster, self);
        written.forEach(configuration::addWritten);
        return configuration.keys;
    }

    private void addEffective(final ClusterConfig cluster, final NodeId self) {
        put("totem.cluster_name", CmapValue.string(cluster.totem().clusterName()));
        put("totem.version", CmapValue.u32(cluster.totem().version()));
        final List<NodeConfig> nodes = cluster.nodeList().nodes();
        for (int i = 0; i < nodes.size(); i++) {
            final NodeConfig node = nodes.get(i);
            final String prefix = "nodelist.node." + i + ".";
            put(prefix + "nodeid", CmapValue.u32(node.nodeId().unsigned()));
            for (final int link : cluster.links().numbers()) {
                put(prefix + "ring" + link + "_addr", CmapValue.string(node.addressOn(link)));
            }
            if (!node.name().isEmpty()) {
                put(prefix + "name", CmapValue.string(node.name()));
            }
            if (node.nodeId().equals(self)) {
                put("nodelist.local_node_pos", CmapValue.u32(i));
            }
        }
        cluster.totem().runtimeKeys().forEach((key, value) -> put(key, CmapValue.u32(value)));
        if (cluster.links().isRedundant()) {
            cluster.links().all().forEach(this::addLink);
        }
        for (int id = 0; id < SERVICES.size(); id++) {
            if (!SERVICES.get(id).isEmpty()) {
                put("internal_configuration.service." + id + ".name", CmapValue.string(SERVICES.get(id)));
                put("internal_configuration.service." + id + ".ver", CmapValue.u32(0));
            }
        }
    }

    private void addLink(final LinkConfig link) {
        final String prefix = "runtime.config.totem.interface." + link.number() + ".";
        put(prefix + "knet_ping_interval", CmapValue.u32(link.pingIntervalMs()));
        put(prefix + "knet_ping_timeout", CmapValue.u32(link.pingTimeoutMs()));
    }

    private void addWritten(final String key, final WrittenKeys.Value value) {
        final CmapType number = NUMBERS.get(value.type());
        if (key.startsWith(Admission.KEYS)) {
            Users.withNumber(key).ifPresent(numbered -> put(numbered, CmapValue.u8(1)));
        } else if (number == null) {
            put(key, CmapValue.string(value.text()));
        } else {
            put(key, CmapValue.integer(number, new BigInteger(value.text()).longValue()));
        }
    }

    private void put(final String key, final CmapValue value) {
        if (value != null && CmapStore.isKey(key)) {
            keys.put(key, value);
        }
    }
}
