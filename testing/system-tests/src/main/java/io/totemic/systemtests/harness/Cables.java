/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.net.NetworkInterface;
import java.util.List;

/** Hosts whose cables can be cut: network namespaces, or addresses of the loopback interface behind a firewall. */
public final class Cables {
    private Cables() {}

    /** Needs root. The loopback interface is refused where there is any other. */
    public static Hosts hosts(final String name, final int nodes, final boolean isOnLoopback) throws IOException {
        if (isOnLoopback) {
            ScenarioFailure.unless(
                    NetworkInterface.networkInterfaces()
                            .allMatch(each -> each.getName().equals("lo")),
                    "--loopback would change the firewall of this host: run it under unshare --net, with lo up");
            return Hosts.LOOPBACK;
        }
        Namespaces.requirePossible();
        return new Namespaces(name, nodes);
    }

    /** Drops all packets between this node and the others of {@link #hosts}, or ends that. */
    public static void setCut(final Hosts hosts, final int node, final boolean isCut) throws InterruptedException {
        if (hosts instanceof Namespaces spaces) {
            spaces.setCut(0, node, Namespaces.Cut.SILENT, isCut);
            return;
        }
        for (final String match : List.of("-s # ! -d #", "-d # ! -s #")) {
            final String command = "iptables " + (isCut ? "-A" : "-D") + " INPUT "
                    + match.replace("#", hosts.address(node)) + " -j DROP";
            ScenarioFailure.unless(Commands.status(List.of(command.split(" "))) == 0, command + " failed");
        }
    }
}
