/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Three servers of etcd on the loopback address, with TLS for clients and between them. */
public final class EtcdServers extends Cluster {
    public static final int NODES = 3;
    private static final long LIMIT_S = 180;

    private final String program;
    private final int firstPort;

    public EtcdServers(final String program, final int firstPort, final boolean isKept) {
        super(isKept, LIMIT_S);
        this.program = program;
        this.firstPort = firstPort;
    }

    /** The URLs for clients. The ports for peers follow theirs. */
    public static List<String> servers(final int firstPort) {
        return nodes(NODES).stream()
                .map(node -> "https://127.0.0.1:" + (firstPort + node - 1))
                .toList();
    }

    /** The first line of what the program says about its version. Fails if it is not installed. */
    public static String versionOf(final String program) throws InterruptedException {
        final Commands.Output version = Commands.run(List.of(program, "--version"), Path.of("/"));
        ScenarioFailure.unless(version.status() == 0, "install Debian's etcd-server, or give --etcd an absolute path");
        return version.text().lines().findFirst().orElse(program);
    }

    private String peerUrl(final int node) {
        return servers(firstPort + NODES).get(node - 1);
    }

    @Override
    public NodeProcess startNode(final int node) {
        final String url = servers(firstPort).get(node - 1);
        final List<String> command = new ArrayList<>(List.of(Commands.OWN_SCHEDULING_GROUP));
        command.addAll(Commands.etcd(program, node, NODES, this::peerUrl, url));
        command.addAll(List.of("--logger=zap", "--log-level=error", "--peer-auto-tls"));
        command.addAll(List.of("--cert-file=" + Credentials.CERTIFICATE, "--key-file=" + Credentials.KEY));
        return start(node, command);
    }
}
