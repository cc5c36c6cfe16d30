/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.async.Deadline;
import io.totemic.daemon.Daemon;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Three daemons that keep, on an encrypted ring. They serve clients over TLS, with the {@link Credentials}. */
public final class KeeperRing extends Ring {
    private static final int NODES = 3;
    private static final Duration READY_WITHIN = Duration.ofMinutes(2);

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

    /** With another heap than the launcher gives. */
    public KeeperRing withHeap(final int mib) {
        daemon = Commands.java("-Xmx" + mib + "m", "-XX:+ExitOnOutOfMemoryError", Daemon.class.getName(), "node");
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

    /** Waits until all keepers are on one ring, and say that they are ready. */
    public void awaitReady() throws InterruptedException {
        awaitRing();
        final Deadline deadline = Deadline.after(READY_WITHIN);
        for (final int node : nodes()) {
            final List<String> probe = new ArrayList<>(hosts.in(node));
            probe.addAll(
                    List.of("curl", "-sf", "-m", "5", "127.0.0.1:" + options().httpPort(node) + "/ready"));
            while (Commands.status(probe) != 0) {
                ScenarioFailure.unless(!deadline.isOver(), "keeper " + node + " is not ready");
                Thread.sleep(250);
            }
        }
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
