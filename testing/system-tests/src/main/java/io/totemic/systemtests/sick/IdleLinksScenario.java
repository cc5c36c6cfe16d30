/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What an idle node sends on the link in use and on a standby link. */
@Command(
        name = "idle-links",
        description = "Counts the bytes that an idle node sends on each of two links. Needs root and ip.")
public final class IdleLinksScenario extends SickScenario {
    /** Long enough for one probe of each path at its full length. */
    private static final int MEASURED_S = 60;

    private static final int STANDBY_BYTES_FOR_EACH_PEER = 600;

    @Option(names = "--nodes", defaultValue = "9", description = "By default ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--mtu", defaultValue = "9000", description = "Of both networks; by default ${DEFAULT-VALUE}.")
    private int mtuBytes;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Idle links: " + nodes + " nodes, two networks with an MTU of " + mtuBytes;
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-idle-links", nodes, mtuBytes).withNetwork(mtuBytes);
                Ring ring = ring(hosts, nodes, configuration(hosts, nodes))) {
            ring.nodes().forEach(ring::startNode);
            ring.awaitRing();
            for (final int peer : ring.nodesBut(1)) {
                claimLogged(ring, 1, "Link 1 to node " + peer + " (" + hosts.addressOn(1, peer) + ") is up");
            }
            TimeUnit.SECONDS.sleep(10);
            final long usedBefore = sentBytes(hosts, 0);
            final long standbyBefore = sentBytes(hosts, 1);
            TimeUnit.SECONDS.sleep(MEASURED_S);
            report().say("the link in use: %d bytes a second", (sentBytes(hosts, 0) - usedBefore) / MEASURED_S);
            final long standby = (sentBytes(hosts, 1) - standbyBefore) / MEASURED_S;
            report().claim(
                            standby <= (long) STANDBY_BYTES_FOR_EACH_PEER * (nodes - 1),
                            "the standby link: %d bytes a second, at most %d for each peer",
                            standby,
                            STANDBY_BYTES_FOR_EACH_PEER);
        }
    }

    private static long sentBytes(final Namespaces hosts, final int link) throws InterruptedException {
        final List<String> command = new ArrayList<>(hosts.in(1));
        command.addAll(List.of("cat", "/sys/class/net/eth" + link + "/statistics/tx_bytes"));
        return Long.parseLong(Commands.run(command, Path.of(".")).text());
    }
}
