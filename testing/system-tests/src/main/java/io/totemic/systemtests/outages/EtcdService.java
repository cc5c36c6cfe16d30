/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Three servers of etcd at its defaults, without TLS. The victim is always the leader. */
final class EtcdService extends Service {
    private static final int CLIENT_PORT = 2379;
    private static final int PEER_PORT = 2380;

    private final Hosts hosts;
    private final Map<Integer, NodeProcess> clients = new TreeMap<>();

    EtcdService(final Hosts hosts, final boolean isKept) {
        super(isKept);
        this.hosts = hosts;
    }

    static void requireInstalled() throws InterruptedException {
        ScenarioFailure.unless(
                Commands.status(List.of("etcd", "--version")) == 0,
                "the column ETCD needs Debian's package etcd-server");
    }

    @Override
    public NodeProcess startNode(final int node) {
        clients.computeIfAbsent(
                node,
                each -> new NodeProcess(
                        node,
                        hosts.on(node, Commands.java(EtcdClient.class.getName(), url(node, CLIENT_PORT))),
                        directory()));
        final List<String> command = new ArrayList<>(
                Commands.etcd("etcd", node, NODES, each -> url(each, PEER_PORT), url(node, CLIENT_PORT)));
        command.add("--data-dir=" + dataDirectory(node));
        return start(node, hosts.on(node, command));
    }

    private String url(final int node, final int port) {
        return "http://" + hosts.address(node) + ":" + port;
    }

    /** Heartbeats and their answers are shorter, and a write with its value is longer. */
    @Override
    String dataPackets() {
        return "-i eth0 -m length --length 200:65535";
    }

    @Override
    NodeProcess client(final int node) {
        return clients.get(node);
    }

    @Override
    int victim(final int trial) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        for (int node = 1; System.nanoTime() - endNs < 0; node = node % NODES + 1) {
            if (Boolean.parseBoolean(client(node).ask("ROLE", "LEADS").text(0))) {
                return node;
            }
        }
        throw new ScenarioFailure("etcd has no leader");
    }

    @Override
    public void close() {
        clients.values().forEach(NodeProcess::beginToKill);
        // A leader that is asked to end waits for a successor.
        processes().forEach(NodeProcess::beginToKill);
        super.close();
    }
}
