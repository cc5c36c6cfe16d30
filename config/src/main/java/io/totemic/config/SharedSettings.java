/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/**
 * The settings that must be equal on all nodes of a ring: who its nodes are, how votes are counted, and how long a
 * token may take. Two nodes that disagree about them could both be quorate.
 *
 * <p>Limits such as {@code max_messages} are not included: each node applies its own.
 */
final class SharedSettings {

    private static final List<String> OF_THE_RING = List.of(
            "token",
            "token_retransmit",
            "hold",
            "join",
            "send_join",
            "consensus",
            "merge",
            "heartbeat",
            // A node that throttles the ring says so by a multiple of it.
            "window_size");

    private final TreeSet<String> lines = new TreeSet<>();

    private SharedSettings() {}

    /** Their effective values, each in a line {@code KEY: VALUE}; the lines are sorted. */
    static String of(final ClusterConfig config, final String keyName) {
        final SharedSettings settings = new SharedSettings();
        config.nodeList().nodes().forEach(settings::addNode);
        if (config.links().isRedundant()) {
            config.links().all().forEach(link -> settings.addLink(link, config.nodeList()));
        }
        settings.addQuorum(config.quorum());
        final Map<String, Long> effective = config.totem().runtimeKeys();
        OF_THE_RING.forEach(name -> settings.add("totem." + name, effective.get(RuntimeKeys.PREFIX + name)));
        if (!config.totem().excludesSick()) {
            // The other members follow any one that excludes a node. Nodes compare this text: the default has no line.
            settings.add("totemic.exclude_sick", "no");
        }
        if (!keyName.isEmpty()) {
            settings.add("totem.key", keyName);
        }
        return String.join("\n", settings.lines);
    }

    private void addNode(final NodeConfig node) {
        final String key = "nodelist.node." + node.nodeId() + ".";
        add(key + "name", node.name());
        add(key + "ring" + node.link() + "_addr", node.address().toLowerCase(Locale.ROOT));
        add(key + "quorum_votes", node.quorumVotes());
    }

    private void addLink(final LinkConfig link, final NodeListConfig nodes) {
        final String key = "link." + link.number();
        add(key + ".mcastport", link.port());
        nodes.nodes().stream()
                .filter(node -> node.link() != link.number())
                .forEach(node -> add(
                        key + ".node." + node.nodeId(),
                        node.addressOn(link.number()).toLowerCase(Locale.ROOT)));
    }

    private void addQuorum(final QuorumConfig quorum) {
        if (quorum.provider().isEmpty()) {
            add("quorum.provider", "none");
            return;
        }
        add("quorum.provider", quorum.provider());
        add("quorum.expected_votes", quorum.expectedVotes());
        add("quorum.two_node", quorum.twoNode());
        add("quorum.wait_for_all", quorum.waitForAll());
        add("quorum.last_man_standing", quorum.lastManStanding());
        add("quorum.last_man_standing_window", quorum.lastManStandingWindowMs());
        add("quorum.auto_tie_breaker", quorum.tieBreaker().kind());
        add("quorum.auto_tie_breaker_node", quorum.tieBreaker().nodes());
        add("quorum.allow_downscale", quorum.allowDownscale());
        add("quorum.expected_votes_tracking", quorum.expectedVotesTracking());
        add(
                "quorum.device.votes",
                quorum.device().map(QuorumDeviceConfig::votes).orElse(0));
    }

    private void add(final String key, final Object value) {
        lines.add(key + ": " + value);
    }
}
