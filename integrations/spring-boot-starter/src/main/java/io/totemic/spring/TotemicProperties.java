/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code totemic}. One that is misspelled fails the start.
 *
 * @param enabled Whether to start a node.
 * @param alone Whether to run a cluster of one with temporary state, for a laptop or a test. Ignores peers and key.
 * @param name Name of the cluster; by default spring.application.name.
 * @param peers Host names or addresses of all nodes. Their order gives their ids, so it must stay.
 * @param self Which of the peers this node is. Needed unless exactly one has an address of this host.
 * @param nodeId Id of this node, from 1; instead of self.
 * @param dns Nodes from DNS, instead of peers.
 * @param key The key itself, 128 to 4096 random characters.
 * @param keyFile File with the key of the cluster: 128 to 4096 random bytes, readable only by its owner.
 * @param unencrypted Whether to run without a key. Whoever can send to a node then controls the cluster.
 * @param udpPort UDP port of all nodes; 5405 by default.
 * @param stateDirectory Where the node stores its state; by default below totemic-state in the working directory.
 * @param http The page and the routes for operators.
 * @param cluster Further keys of corosync.conf, such as totem.token.
 * @param settings Further keys of Totemic's reference.conf, such as replicas.hand-over.
 */
@ConfigurationProperties(prefix = "totemic", ignoreUnknownFields = false)
public record TotemicProperties(
        @DefaultValue("true") boolean enabled,
        boolean alone,
        String name,
        @DefaultValue List<String> peers,
        String self,
        Integer nodeId,
        @DefaultValue Dns dns,
        String keyFile,
        String key,
        boolean unencrypted,
        Integer udpPort,
        String stateDirectory,
        @DefaultValue Http http,
        @DefaultValue Map<String, String> cluster,
        @DefaultValue Map<String, String> settings) {

    /**
     * Nodes from DNS.
     *
     * @param name Name whose SRV records list the nodes, such as that of a headless service.
     * @param initialNodes How many nodes must be listed before the very first start.
     */
    public record Dns(String name, @DefaultValue("3") int initialNodes) {}

    /**
     * The server for operators.
     *
     * @param address HOST:PORT of the page and the routes for operators, such as 127.0.0.1:7626; off by default.
     * @param tokenFile File with the token that entries, backups and recovery need.
     */
    public record Http(String address, String tokenFile) {}

    /** Without the key. */
    @Override
    public String toString() {
        return "TotemicProperties[name=" + name + ", peers=" + peers + "]";
    }
}
