/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A configuration file as it was at one time, which can be compared with a later edition.
 *
 * @param file name of the file, for messages
 * @param text its content
 * @param config its settings
 */
@InternalApi
public record ConfigEdition(String file, String text, ClusterConfig config) {

    private static final String LOGGING = "logging";
    private static final String PORT = "totem.interface.mcastport";
    private static final String GROUP = "totem.interface.mcastaddr";
    private static final String SECRET = "totem.key";

    /** Whether programs may connect, which is not part of {@link ClusterConfig}, and its default. */
    private static final String CLIENTS = "totemic.corosync_clients";

    private static final String AUTOMATIC = "auto";

    private record Line(int number, String key, String value) {

        private boolean isSame(final Line other) {
            return key.equals(other.key) && value.equals(other.value);
        }

        private String shown() {
            return key.equals(SECRET) ? "(secret)" : Place.shown(value);
        }
    }

    /**
     * Reads the current edition of a file.
     *
     * @throws IOException if the file cannot be read
     * @throws ConfigException with all problems of its content
     */
    public static ConfigEdition read(final Path file) throws IOException {
        return of(file.toString(), textOf(file));
    }

    /**
     * The content of a configuration file, decoded as in {@link ClusterConfig#read}.
     *
     * @throws IOException if the file cannot be read
     */
    public static String textOf(final Path file) throws IOException {
        return ClusterConfig.decode(SmallFile.read(file));
    }

    /**
     * The edition with this content.
     *
     * @throws ConfigException with all problems of the content
     */
    public static ConfigEdition of(final String file, final String text) {
        return new ConfigEdition(
                file, text, CorosyncConfParser.parse(file, text).orThrow());
    }

    /**
     * The effective settings that must be equal on all nodes, such as nodes, votes and the token timeout: sorted lines
     * {@code KEY: VALUE}. Comments, the order of the nodes and defaults that are written out make no difference.
     */
    public String sharedText() {
        return SharedSettings.of(config, "");
    }

    /** Like the other method, with the name of the cluster key, which nodes share too; empty for none. */
    public String sharedText(final String keyName) {
        return SharedSettings.of(config, keyName);
    }

    /**
     * What differs in {@code later}. Settings without effect are ignored, and so are the order of the nodes and
     * defaults that are now written out. The cluster key and the users whose programs may connect are not compared,
     * because they can also be in files of their own.
     */
    public List<ConfigChange> changesTo(final ConfigEdition later) {
        final List<ConfigChange> changes = new ArrayList<>();
        final List<ConfigProblem> written = changedSettings(later);
        for (final RestartSetting setting : RestartSetting.ALL) {
            if (setting.isChanged(config, later.config)) {
                refuse(setting, later, written, changes);
            }
        }
        refuseLinks(later, written, changes);
        if (!valueOf(CLIENTS).equals(later.valueOf(CLIENTS))) {
            refuse(written, List.of(CLIENTS), changes);
        }
        if (!isSameCluster(later.config)) {
            changes.add(new ConfigChange.Cluster(later.config));
        }
        if (!config.logging().equals(later.config.logging())) {
            changes.add(new ConfigChange.Logging(later.config.logging()));
        }
        return changes;
    }

    /** This edition with other settings for encryption, so that a comparison does not stumble over them. */
    public ConfigEdition with(final ProtectionConfig protection) {
        return new ConfigEdition(
                file,
                text,
                new ClusterConfig(
                        config.totem(),
                        config.nodeList(),
                        config.quorum(),
                        config.logging(),
                        config.system(),
                        protection,
                        config.transport(),
                        config.notices()));
    }

    /**
     * The keys of {@code later} with which a node would not hear the nodes that run with this edition. The cluster key
     * is not compared.
     */
    public List<String> keysThatSeparate(final ConfigEdition later) {
        final boolean isMulticast = config.transport().dataDestination() == DataDestination.MULTICAST;
        final List<String> keys = new ArrayList<>();
        for (final ConfigChange change : changesTo(later)) {
            if (change instanceof ConfigChange.NeedsRestart refused) {
                final String key = refused.setting().key();
                if (RestartSetting.isOfAllNodes(key) && (isMulticast || !key.equals(GROUP)) && !keys.contains(key)) {
                    keys.add(key);
                }
            }
        }
        return keys;
    }

    /** Links can be added and removed as long as one remains. Each keeps its port. */
    private void refuseLinks(
            final ConfigEdition later, final List<ConfigProblem> written, final List<ConfigChange> changes) {
        final LinksConfig next = later.config.links();
        final List<LinkConfig> moved = new ArrayList<>(next.all());
        moved.removeAll(next.withPortsOf(config.links()).all());
        final Consumer<ConfigProblem> refusal = problem -> changes.add(new ConfigChange.NeedsRestart(problem));
        for (final int link : config.links().numbers()) {
            final List<NodeConfig> nodes = later.config.nodeList().nodes();
            final List<NodeId> lacking = nodes.stream()
                    .filter(node -> node.addressOn(link).isEmpty())
                    .map(NodeConfig::nodeId)
                    .toList();
            if (!lacking.isEmpty() && lacking.size() < nodes.size()) {
                refusal.accept(new ConfigProblem(
                        later.file,
                        0,
                        "nodelist.node.ring" + link + "_addr",
                        "is not set for the nodes " + lacking + ": set it for all, or for none to remove the link"));
            }
        }
        if (later.config.transport().dataDestination() == DataDestination.MULTICAST
                && later.config.transport().links().all().size()
                        > Math.max(1, config.transport().links().all().size())) {
            refusal.accept(new ConfigProblem(
                    later.file, 0, "nodelist", "adds a link, but totemic.data_destination: multicast allows only one"));
        } else if (!moved.isEmpty()
                && Collections.disjoint(next.numbers(), config.links().numbers())) {
            refusal.accept(new ConfigProblem(
                    later.file,
                    0,
                    "nodelist",
                    "keeps none of the links " + config.links().numbers()
                            + ": add the new link first, and remove the old one by another reload"));
        } else if (!moved.isEmpty() && !refuse(written, List.of(PORT), changes)) {
            refusal.accept(new ConfigProblem(
                    later.file, 0, PORT, "would be " + moved.get(0).port() + RestartSetting.remedyFor(PORT)));
        }
    }

    private static void refuse(
            final RestartSetting setting,
            final ConfigEdition later,
            final List<ConfigProblem> written,
            final List<ConfigChange> changes) {
        if (!refuse(written, setting.keys(), changes)) {
            // It follows from other settings, as the multicast group does from the name of the cluster.
            changes.add(new ConfigChange.NeedsRestart(new ConfigProblem(
                    later.file,
                    0,
                    setting.keys().get(0),
                    "would be " + setting.in(later.config)
                            + RestartSetting.remedyFor(setting.keys().get(0)))));
        }
    }

    private static boolean refuse(
            final List<ConfigProblem> written, final List<String> keys, final List<ConfigChange> changes) {
        final List<ConfigChange> refusals = written.stream()
                .filter(each -> keys.contains(each.key()))
                .<ConfigChange>map(ConfigChange.NeedsRestart::new)
                .toList();
        refusals.stream().filter(each -> !changes.contains(each)).forEach(changes::add);
        return !refusals.isEmpty();
    }

    /** Whether nodes, votes, timers and limits are the same. */
    private boolean isSameCluster(final ClusterConfig later) {
        return config.totem().equals(later.totem())
                && config.quorum().equals(later.quorum())
                && config.links().equals(later.links())
                && nodes(config).equals(nodes(later));
    }

    /** The nodes by their ids, without the addresses on links that are not used. */
    private static Map<NodeId, NodeConfig> nodes(final ClusterConfig config) {
        final Map<NodeId, NodeConfig> nodes = new TreeMap<>();
        for (final NodeConfig node : config.nodeList().nodes()) {
            nodes.put(
                    node.nodeId(),
                    new NodeConfig(
                            node.nodeId(),
                            node.name(),
                            config.links().numbers().stream()
                                    .map(node::addressOn)
                                    .toList(),
                            0,
                            node.quorumVotes()));
        }
        return nodes;
    }

    private String valueOf(final String key) {
        return lines().stream()
                .filter(line -> line.key.equals(key))
                .reduce((first, last) -> last)
                .map(Line::value)
                .orElse(AUTOMATIC);
    }

    /** The settings outside the section logging that were added, changed or removed. */
    private List<ConfigProblem> changedSettings(final ConfigEdition later) {
        final List<Line> removed = lines();
        final List<Line> added = new ArrayList<>();
        for (final Line line : later.lines()) {
            if (!removed.removeIf(line::isSame)) {
                added.add(line);
            }
        }
        final List<ConfigProblem> changed = new ArrayList<>();
        for (final Line line : added) {
            changed.add(new ConfigProblem(
                    later.file, line.number, line.key, "is " + line.shown() + RestartSetting.remedyFor(line.key)));
        }
        for (final Line line : removed) {
            if (added.stream().noneMatch(each -> each.key.equals(line.key))) {
                changed.add(new ConfigProblem(
                        later.file, 0, line.key, "is no longer " + line.shown() + RestartSetting.remedyFor(line.key)));
            }
        }
        return changed;
    }

    private List<Line> lines() {
        final List<Line> lines = new ArrayList<>();
        add(new ConfReader(new Findings(file)).read(text), lines);
        return lines;
    }

    private static void add(final ConfSection section, final List<Line> lines) {
        if (section.path().startsWith(LOGGING)) {
            return;
        }
        for (final ConfSection.Entry entry : section.entries()) {
            if (ConfigKeys.find(section.path(), entry.name())
                    .filter(ConfigKey::effective)
                    .isPresent()) {
                lines.add(new Line(entry.line(), section.pathOf(entry.name()), entry.value()));
            }
        }
        section.children().forEach(child -> add(child, lines));
    }
}
