/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.AgreedRoster;
import io.totemic.simulation.schedule.BadPorts;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The corosync.conf of a simulated cluster with this name, whose nodes have these votes. */
record ClusterFile(String name, SortedMap<Integer, Integer> votes) {
    /** For nodes 1, 2, 3, ... */
    static ClusterFile of(final String name, final int... votes) {
        final TreeMap<Integer, Integer> listed = new TreeMap<>();
        IntStream.range(0, votes.length).forEach(index -> listed.put(index + 1, votes[index]));
        return new ClusterFile(name, listed);
    }

    ClusterFile with(final int node, final int itsVotes) {
        final TreeMap<Integer, Integer> changed = new TreeMap<>(votes);
        changed.put(node, itsVotes);
        return new ClusterFile(name, changed);
    }

    ClusterFile without(final int node) {
        final TreeMap<Integer, Integer> changed = new TreeMap<>(votes);
        changed.remove(node);
        return new ClusterFile(name, changed);
    }

    Set<Integer> nodes() {
        return votes.keySet();
    }

    int votesOf(final Collection<Integer> nodes) {
        return nodes.stream().mapToInt(node -> votes.getOrDefault(node, 0)).sum();
    }

    boolean isQuorum(final Collection<Integer> nodes) {
        return 2 * votesOf(nodes) > votesOf(nodes());
    }

    /** Whether the roster has these nodes and votes. */
    boolean matches(final AgreedRoster roster) {
        return roster.votes().size() == votes.size()
                && roster.votes().entrySet().stream()
                        .allMatch(node ->
                                node.getValue().equals(votes.get(node.getKey().value())));
    }

    ClusterConfig config() {
        return config(Variation.plain(votes.size()));
    }

    /** With the links and the silence of this variation. */
    ClusterConfig config(final Variation variation) {
        return config(variation, "");
    }

    /** The same with a {@code consensus} that is so much longer than the default. */
    ClusterConfig config(final Variation variation, final Duration consensusExtension, final boolean hasLongFrames) {
        final long consensusMs = config(variation).totem().consensusMs() + consensusExtension.toMillis();
        final String netmtu = hasLongFrames ? "\nnetmtu: " + BadPorts.LONG_FRAMES : "";
        return config(variation, "consensus: " + consensusMs + netmtu, "");
    }

    /** The same with these lines in the section quorum. */
    ClusterConfig config(final Variation variation, final String quorumOptions) {
        return config(variation, "", quorumOptions);
    }

    private ClusterConfig config(final Variation variation, final String totemOptions, final String quorumOptions) {
        final StringBuilder text = new StringBuilder("""
                totem {
                  version: 2
                  cluster_name: %s
                  secauth: off
                  token: 1000
                  token_coefficient: 0
                  link_mode: %s
                  %s
                }
                quorum {
                  provider: corosync_votequorum
                  %s
                }
                nodelist {
                """.formatted(
                        name, variation.keys().getOrDefault("link_mode", "passive"), totemOptions, quorumOptions));
        votes.forEach((node, own) -> text.append("node {\n nodeid: " + node + "\n ring0_addr: 127.0.0." + node
                + (variation.links() == Variation.Links.ONE ? "" : "\n ring1_addr: 127.0.1." + node)
                + "\n quorum_votes: " + own + "\n}\n"));
        text.append("}\n");
        if (variation.silenceMs() > 0) {
            text.append("totemic {\n silence: " + variation.silenceMs() + "\n}\n");
        }
        return ClusterConfig.fromText(text.toString());
    }
}
