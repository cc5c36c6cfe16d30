/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.config.ClusterConfig;
import io.totemic.config.QuorumConfig;
import io.totemic.config.TotemConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.settings.NodeSettings;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.Scenario;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The corosync.conf of a simulated cluster, and settings derived from it. */
final class SimulatedConfig {

    /** Time for pending messages, which are delivered at a few hundred frames per second. */
    private static final long DRAIN_NS = 3_000_000_000L;

    private static final String DEVICE = Scenario.QUORUM + "device.";

    private static final String TOTEMIC = "totemic.";
    private static final int DEFAULT_NETMTU_BYTES = 29_620;

    /** Totemic's own scenarios and histories were drawn for these timeouts. */
    private static final String SHORT_TIMEOUTS = """
                token: 1000
                token_coefficient: 0
            """;

    private SimulatedConfig() {}

    static String corosyncConf(final Scenario scenario) {
        return corosyncConf(scenario.nodes(), scenario.totem());
    }

    /** With a token timeout of 1 s and no silence, unless {@code totem} has others. */
    static String corosyncConf(final int nodes, final SortedMap<String, String> totem) {
        return corosyncConf(nodes, SHORT_TIMEOUTS, totem);
    }

    /** With the defaults of an embedded node, unless {@code totem} has others. */
    static String corosyncConfOfRealNodes(final int nodes, final SortedMap<String, String> totem) {
        final SortedMap<String, String> keys = new TreeMap<>(totem);
        // Fewer than three nodes cannot exclude one.
        if (nodes >= 3 && !"no".equals(keys.get(TOTEMIC + "exclude_sick"))) {
            keys.putIfAbsent(Scenario.SILENCE, Integer.toString(TotemConfig.USUAL_SILENCE_MS));
        }
        keys.remove(Scenario.SILENCE, "0");
        return corosyncConf(nodes, "", keys);
    }

    private static String corosyncConf(final int nodes, final String timeouts, final SortedMap<String, String> totem) {
        final StringBuilder text = new StringBuilder("""
                totem {
                    version: 2
                    cluster_name: simulated
                    secauth: off
                """).append(timeouts);
        totem.forEach((key, value) -> {
            if (!isElsewhere(key)) {
                text.append(key).append(": ").append(value).append('\n');
            }
        });
        text.append("""
                }
                quorum {
                    provider: corosync_votequorum
                """);
        totem.forEach((key, value) -> {
            if (key.startsWith(DEVICE)) {
                text.append("device {\nmodel: net\n%s: %s\n}\n".formatted(key.substring(DEVICE.length()), value));
            } else if (key.startsWith(Scenario.QUORUM)) {
                text.append(key.substring(Scenario.QUORUM.length()))
                        .append(": ")
                        .append(value.replace(',', ' '))
                        .append('\n');
            }
        });
        text.append("}\nnodelist {\n");
        for (int i = 1; i <= nodes; i++) {
            text.append("node {\n nodeid: ")
                    .append(i)
                    .append(addressesOf(i, Integer.parseInt(totem.getOrDefault(Scenario.LINKS, "1"))))
                    .append("\n quorum_votes: ")
                    .append(totem.getOrDefault(Scenario.VOTES + i, "1"))
                    .append("\n}\n");
        }
        text.append("}\n");
        final String ours = totem.entrySet().stream()
                .filter(each -> each.getKey().startsWith(TOTEMIC))
                .map(each -> each.getKey().substring(TOTEMIC.length()) + ": " + each.getValue() + "\n")
                .collect(Collectors.joining());
        if (!ours.isEmpty()) {
            text.append("totemic {\n").append(ours).append("}\n");
        }
        return text.toString();
    }

    private static String addressesOf(final int node, final int links) {
        return IntStream.range(0, links)
                .mapToObj(link -> "\n ring" + link + "_addr: 127.0." + link + "." + node)
                .collect(Collectors.joining());
    }

    private static boolean isElsewhere(final String key) {
        return key.equals(Scenario.GROUP_LIMITS)
                || key.equals(Scenario.LINKS)
                || key.startsWith(TOTEMIC)
                || key.equals(Scenario.ATTACKER)
                || Scenario.isOfVotes(key);
    }

    /** Settings of the group service; those of production unless the scenario has others. */
    static CpgSettings groupSettings(final SortedMap<String, String> totem) {
        final String limits = totem.get(Scenario.GROUP_LIMITS);
        if (limits == null) {
            return CpgSettings.DEFAULT;
        }
        final String[] parts = limits.split("/", -1);
        return new CpgSettings(
                CpgSettings.DEFAULT.creditBytes(),
                Long.parseLong(parts[0]),
                Long.parseLong(parts[1]),
                TimeUnit.MILLISECONDS.toNanos(Long.parseLong(parts[2])));
    }

    /** Mean time between two attempts of an attacker, in ms; 0 if there is none. */
    static long attackIntervalMs(final SortedMap<String, String> totem) {
        return Long.parseLong(totem.getOrDefault(Scenario.ATTACKER, "0"));
    }

    /** The settings of each node. The sequences of each ring begin after {@code initialSeq}. */
    static List<NodeSettings> nodeSettings(final ClusterConfig config, final CpgSettings groups, final int initialSeq) {
        return config.nodeList().nodeIds().stream()
                .map(node -> NodeSettings.of(config, node, frameBytes(config)))
                .map(settings ->
                        ChangedSettings.wrappingBehind(settings, initialSeq).with(groups))
                .toList();
    }

    /** Notes in the trace how votequorum is configured. */
    static void noteQuorum(final ClusterConfig config, final Trace trace) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        config.nodeList().nodes().forEach(node -> votes.put(node.nodeId(), node.quorumVotes()));
        trace.quorum()
                .configured(votes, TimeUnit.MILLISECONDS.toNanos(config.totem().tokenMs()));
        if (config.quorum().provider().isEmpty()) {
            trace.quorum().withoutProvider();
        }
        if (!isPlain(config.quorum(), votes)) {
            trace.quorum().notPlain();
        }
    }

    /** Whether exactly those rings are quorate that have more than half of the nodes. */
    private static boolean isPlain(final QuorumConfig quorum, final TreeMap<NodeId, Integer> votes) {
        return !quorum.provider().isEmpty()
                && votes.values().stream().allMatch(each -> each == 1)
                && quorum.expectedVotes() == votes.size()
                && !quorum.twoNode()
                && !quorum.waitForAll()
                && !quorum.lastManStanding()
                && !quorum.tieBreaker().isOn()
                && !quorum.allowDownscale()
                && !quorum.expectedVotesTracking()
                && quorum.device().isEmpty();
    }

    /**
     * How long a cluster may take after the last fault to be one ring that has delivered everything. First the nodes
     * detect that the token is lost, or the rings detect each other. Then each node may cost one round of consensus,
     * and one attempt that fails with the loss of its token. Finally pending messages are delivered.
     */
    static long settleNs(final ClusterConfig config) {
        final TotemConfig totem = config.totem();
        final int nodes = config.nodeList().nodes().size();
        return TimeUnit.MILLISECONDS.toNanos(
                        totem.tokenMs() + totem.mergeMs() + (long) nodes * (totem.consensusMs() + totem.tokenMs()))
                + DRAIN_NS;
    }

    /** With the default length, hardly a run would fragment a message, so one packet takes its place. */
    static int frameBytes(final ClusterConfig config) {
        final int netmtu = config.totem().netmtuBytes();
        return netmtu == 0 || netmtu == DEFAULT_NETMTU_BYTES ? SimulatedNode.MAX_FRAME_BYTES : netmtu;
    }
}
