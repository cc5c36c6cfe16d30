/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import java.nio.file.Path;
import java.util.List;

/** Three daemons that keep, on an encrypted ring. They serve clients over TLS, with the {@link Credentials}. */
public final class KeeperRing extends Ring {
    private static final int NODES = 3;

    private final Hosts hosts;
    private List<String> daemon = Commands.totemic("node");

    public KeeperRing(final RingOptions options) {
        this(options, Hosts.LOOPBACK);
    }

    KeeperRing(final RingOptions options, final Hosts hosts) {
        super(
                options,
                hosts,
                NODES,
                options.encrypted()
                        .configuration(hosts, NODES, List.of("token: 3000"))
                        .with("totemic", "keep: yes", "silence: 900"));
        this.hosts = hosts;
    }

    /** With the daemons of the build in that directory. */
    public KeeperRing ofBuild(final Path home) {
        daemon = Commands.withClassesOf(home, daemon);
        return this;
    }

    /** Where a keeper serves clients. */
    String address(final int node) {
        return hosts.equals(Hosts.LOOPBACK) ? address(options(), node) : hosts.address(node) + ":7627";
    }

    @Override
    public NodeProcess startNode(final int node) {
        return startMember(
                node,
                // In one group with hundreds of client threads, a full collection can take longer than the silence.
                List.of(Commands.OWN_SCHEDULING_GROUP),
                daemon,
                List.of(
                        "--https=" + address(node),
                        "--https-certificate=" + Credentials.CERTIFICATE,
                        "--https-key=" + Credentials.KEY,
                        "--client-token-file=" + Credentials.TOKEN));
    }

    /** The URLs for clients. */
    public static List<String> servers(final RingOptions options) {
        return nodes(NODES).stream()
                .map(node -> "https://" + address(options, node))
                .toList();
    }

    private static String address(final RingOptions options, final int node) {
        return "127.0.0.1:" + options.httpPort(NODES + node);
    }
}
