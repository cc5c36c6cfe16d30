/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.roles;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Deadlines;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Three hosts, each with a {@link RoleApplication} or the daemon of the previous release. */
final class RoleSite extends Cluster {

    static final List<Integer> ALL = nodes(3);
    static final long LIMIT_S = 180;

    private final Hosts hosts;
    private final CorosyncConf configuration;

    RoleSite(final Hosts hosts, final boolean isKept) throws IOException {
        super(isKept, LIMIT_S);
        this.hosts = hosts;
        configuration = CorosyncConf.on(hosts, ALL.size())
                .with("totem", "key: " + CorosyncConf.KEY)
                .with("totemic", "silence: 900", "corosync_clients: no");
        Files.writeString(directory().resolve("corosync.conf"), configuration.toString());
    }

    Deadlines deadlines() {
        return new Deadlines(configuration);
    }

    @Override
    public NodeProcess startNode(final int node) {
        return start(
                node,
                hosts.on(
                        node,
                        Commands.java(
                                RoleApplication.class.getName(),
                                hosts.address(node),
                                ALL.stream().map(hosts::address).collect(Collectors.joining(",")))));
    }

    void startEarlier(final int node, final Path home) {
        start(
                node,
                hosts.on(
                        node,
                        List.of(
                                home.resolve("totemic").toString(),
                                "node",
                                "--config",
                                "corosync.conf",
                                "--node-id",
                                String.valueOf(node))));
    }

    /** The workloads for which the listener of this node was last told this. */
    List<String> workOf(final int node, final String stage) {
        return RoleApplication.WORKLOADS.stream()
                .filter(work -> process(node)
                        .last(work)
                        .filter(line -> line.text(0).equals(stage))
                        .isPresent())
                .toList();
    }

    /** Waits until these nodes have equal shares of the active roles and, if there are several, of the standbys. */
    void awaitBalance(final List<Integer> nodes) throws InterruptedException {
        final int share = RoleApplication.WORKLOADS.size() / nodes.size();
        awaitWhileAlive(
                nodes,
                "the roles are not balanced",
                () -> nodes.stream()
                        .allMatch(node -> workOf(node, RoleApplication.ACTIVE).size() == share
                                && workOf(node, RoleApplication.STANDBY).size() == (nodes.size() > 1 ? share : 0)));
    }
}
