/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.keepers;

import io.totemic.systemtests.harness.Cables;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A {@link CountingApplication} on nodes 1 and 2, and the daemon as keeper on node 3, set up as the manual says. */
final class KeptSite extends Cluster {

    static final int KEEPER = 3;
    static final long LIMIT_S = 180;

    private static final Pattern STANDING =
            Pattern.compile("totemic.map/counts: (?:serving on ring (\\S+)|suspended|refusing)");

    private final Hosts hosts;

    KeptSite(final Hosts hosts, final boolean isKept) throws IOException {
        super(isKept, LIMIT_S);
        this.hosts = hosts;
        Files.writeString(
                directory().resolve("corosync.conf"),
                CorosyncConf.on(hosts, KEEPER)
                        .with("totem", "key: " + CorosyncConf.KEY)
                        .with("totemic", "keep: yes", "silence: 900", "corosync_clients: no")
                        .toString());
    }

    @Override
    public NodeProcess startNode(final int node) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.addAll(
                node == KEEPER
                        ? Commands.totemic("node", "--config", "corosync.conf", "--node-id", String.valueOf(node))
                        : Commands.java(
                                CountingApplication.class.getName(),
                                "--logging.file.name=node-" + node + ".log",
                                // An application logs the standing of a healthy replica only at this level.
                                "--logging.level.totemic.REPLICA=debug",
                                "--totemic.name=bench",
                                "--totemic.key=" + CorosyncConf.KEY,
                                "--totemic.self=" + hosts.address(node),
                                "--totemic.peers="
                                        + nodes(KEEPER).stream()
                                                .map(hosts::address)
                                                .collect(Collectors.joining(","))));
        return start(node, command);
    }

    /** Drops all packets between this node and the others, or ends that. */
    void setCut(final int node, final boolean isCut) throws InterruptedException {
        Cables.setCut(hosts, node, isCut);
    }

    /** Waits until the map serves on these nodes, all on one ring. */
    void awaitServing(final List<Integer> nodes) throws InterruptedException {
        awaitWhileAlive(nodes, "the map does not serve", () -> isServing(nodes));
    }

    private boolean isServing(final List<Integer> nodes) {
        final Set<String> rings = nodes.stream().map(this::servedRingOf).collect(Collectors.toSet());
        return rings.size() == 1 && !rings.contains("");
    }

    /** Empty unless the last word of the node's replica is that it serves. */
    private String servedRingOf(final int node) {
        return STANDING.matcher(String.join("\n", process(node).log()))
                .results()
                .map(found -> Objects.requireNonNullElse(found.group(1), ""))
                .reduce("", (earlier, later) -> later);
    }
}
