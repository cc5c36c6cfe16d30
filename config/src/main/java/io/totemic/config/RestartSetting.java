/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A setting that a node has from its start to its end. All others change while it runs.
 *
 * @param keys the keys of which at least one differs if the setting does
 * @param effective what the setting is in a configuration
 */
record RestartSetting(List<String> keys, Function<ClusterConfig, Object> effective) {
    /** Nodes that differ in these do not hear each other. */
    private static final Set<String> OF_ALL_NODES = Set.of(
            "totem.cluster_name",
            "totem.interface.mcastport",
            "totem.interface.linknumber",
            "totem.interface.ringnumber",
            "totem.interface.mcastaddr",
            "totem.secauth",
            "totem.crypto_cipher",
            "totem.crypto_hash",
            "totemic.data_destination");

    static final List<RestartSetting> ALL = List.of(
            of(config -> config.totem().clusterName(), "totem.cluster_name"),
            of(config -> config.totem().netmtuBytes(), "totem.netmtu"),
            of(
                    config -> config.protection().isOn() ? config.protection().suite() : "off",
                    "totem.secauth",
                    "totem.crypto_cipher",
                    "totem.crypto_hash"),
            of(config -> config.protection().model(), "totem.crypto_model"),
            // The node manages this file. What it contains can change.
            of(config -> config.protection().key().path(), "totem.keyfile", "totem.key"),
            of(config -> config.quorum().provider(), "quorum.provider"),
            of(config -> config.quorum().isFenced() ? "external" : "none", "totemic.fencing"),
            of(config -> config.system().stateDir(), "system.state_dir"),
            of(config -> config.system().isKeeper() ? "yes" : "no", "totemic.keep"),
            of(config -> config.system().clientLeaseMs(), "totemic.client_lease", "totemic.keep"),
            of(config -> config.transport().idleStrategy(), "totemic.idle_strategy"),
            of(config -> config.transport().dataDestination(), "totemic.data_destination"),
            of(config -> config.transport().multicastAddress(), "totem.interface.mcastaddr", "totem.cluster_name"),
            of(config -> config.transport().multicastTtl(), "totem.interface.ttl"),
            of(config -> config.transport().driverDirectory(), "totemic.aeron_dir"));

    private static RestartSetting of(final Function<ClusterConfig, Object> effective, final String... keys) {
        return new RestartSetting(List.of(keys), effective);
    }

    /** Whether the setting has another effect in {@code later}. */
    boolean isChanged(final ClusterConfig running, final ClusterConfig later) {
        return !effective.apply(running).equals(effective.apply(later));
    }

    /** What it is in {@code config}. */
    String in(final ClusterConfig config) {
        return effective.apply(config).toString();
    }

    /** Whether nodes that differ in this key do not hear each other. */
    static boolean isOfAllNodes(final String key) {
        return OF_ALL_NODES.contains(key);
    }

    /** The end of a sentence that says how this key can be changed. */
    static String remedyFor(final String key) {
        return isOfAllNodes(key)
                ? ", which needs a restart of all nodes: stop them together, as a rolling restart loses quorum"
                : ", which needs a restart of the node";
    }
}
