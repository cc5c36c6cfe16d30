/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Mistakes in the addresses of the second link, on hosts that have the names of their nodes. */
@Command(
        name = "spare-link",
        description = "Swaps the addresses of a second link, mixes their families, and lists one that no"
                + " interface has. Needs root, ip and unshare.")
public final class SpareLinkScenario extends SickScenario {

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Spare link: two nodes that find themselves by the names of their hosts";
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-spare-link", 2).withNetwork();
                Ring ring = ring(hosts, 2, withSpare(hosts, hosts.addressOn(1, 2), hosts.addressOn(1, 1)))) {
            final String mixUp = "ring1_addr of node 1 is 10.97.1.2, but this host has 10.97.1.1";
            claimTool(hosts, ring, 0, mixUp, "node", "--check");
            claimTool(hosts, ring, 1, mixUp, "doctor");
            for (final int node : ring.nodes()) {
                ring.startUnnumberedNode(node, named("n" + node + ".example.com"));
            }
            ring.awaitRing();
            claimLogged(ring, 1, "No interface of this host has this node's address 10.97.1.2 (ring1_addr)");
            claimStatus(
                    ring, 1, 1, "link 1 to node 2 is down: no interface of this host has 10.97.1.2; check ring1_addr");
            ring.stop(1, 30);

            ring.configure(1, withSpare(hosts, hosts.addressOn(1, 1), "fd00::2").toString());
            claimTool(hosts, ring, 0, "link 1 cannot join these nodes", "node", "--check");
            claimTool(hosts, ring, 1, "link 1 mixes IPv4 and IPv6", "doctor");

            hosts.run(1, "sysctl -qw net.ipv4.ip_nonlocal_bind=1");
            ring.configure(1, withSpare(hosts, "10.97.9.1", "10.97.9.2").toString());
            claimTool(hosts, ring, 1, "no interface of this host has 10.97.9.1", "doctor");
            ring.startNode(1);
            claimLogged(ring, 1, "No interface of this host has this node's address 10.97.9.1 (ring1_addr)");
        }
    }

    private static CorosyncConf withSpare(final Namespaces hosts, final String first, final String second) {
        return new CorosyncConf(2, hosts::address)
                .withLink(node -> node == 1 ? first : second)
                .with("totem", "key: " + CorosyncConf.KEY)
                .with("quorum", "two_node: 1");
    }

    /** Runs the command behind it on a host with this name, which cannot be resolved. */
    private static List<String> named(final String name) {
        return List.of("unshare", "--uts", "sh", "-c", "hostname \"$0\" && exec \"$@\"", name);
    }

    private void claimTool(
            final Namespaces hosts, final Ring ring, final int status, final String text, final String... arguments)
            throws InterruptedException {
        final Commands.Output output = Commands.run(
                Stream.of(
                                hosts.in(1),
                                named("n1"),
                                Commands.totemic(arguments),
                                List.of("--config", ring.configurationOf(1).toString()))
                        .flatMap(List::stream)
                        .toList(),
                ring.directory());
        final boolean holds = output.status() == status && output.text().contains(text);
        report().claim(
                        holds,
                        "totemic %s ends with %d and says '%s'%s",
                        String.join(" ", arguments),
                        status,
                        text,
                        holds ? "" : ", but: " + output);
    }
}
