/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import java.util.List;
import java.util.stream.Collectors;

/** Three servers of etcd on the loopback address, with TLS for clients and between them. */
final class EtcdServers extends Cluster {
    static final int NODES = 3;
    private static final long LIMIT_S = 180;

    private final String program;
    private final int firstPort;

    EtcdServers(final String program, final int firstPort, final boolean isKept) {
        super(isKept, LIMIT_S);
        this.program = program;
        this.firstPort = firstPort;
    }

    /** The URLs for clients. The ports for peers follow theirs. */
    static List<String> servers(final int firstPort) {
        return nodes(NODES).stream()
                .map(node -> "https://127.0.0.1:" + (firstPort + node - 1))
                .toList();
    }

    private String peerUrl(final int node) {
        return servers(firstPort + NODES).get(node - 1);
    }

    @Override
    public NodeProcess startNode(final int node) {
        final String url = servers(firstPort).get(node - 1);
        final String peers = nodes(NODES).stream()
                .map(each -> "n" + each + "=" + peerUrl(each))
                .collect(Collectors.joining(","));
        return start(
                node,
                List.of(
                        Commands.OWN_SCHEDULING_GROUP,
                        "setpriv",
                        "--pdeathsig=KILL",
                        program,
                        "--name=n" + node,
                        "--logger=zap",
                        "--log-level=error",
                        "--listen-peer-urls=" + peerUrl(node),
                        "--initial-advertise-peer-urls=" + peerUrl(node),
                        "--initial-cluster=" + peers,
                        "--peer-auto-tls",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--cert-file=" + Credentials.CERTIFICATE,
                        "--key-file=" + Credentials.KEY));
    }
}
