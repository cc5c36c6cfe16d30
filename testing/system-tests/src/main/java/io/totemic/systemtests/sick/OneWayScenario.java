/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import java.util.List;
import picocli.CommandLine.Command;

/** Two of four nodes do not hear a third, which hears them. */
@Command(
        name = "one-way",
        description =
                "Drops what one of four nodes sends to two others, and reads the status. Needs root, ip and iptables.")
public final class OneWayScenario extends SickScenario {

    private static final int NODES = 4;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "One way: " + NODES + " members with silence and two links";
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-one-way", NODES).withNetwork();
                Ring ring = ring(hosts, NODES, configuration(hosts, NODES).with("totemic", "silence: 900"))
                        .withMembers()) {
            ring.nodes().forEach(node -> hosts.setCut(0, node, Namespaces.Cut.SILENT, true));
            final String fromFirst = "-s " + hosts.addressOn(1, 1);
            List.of(2, 3).forEach(node -> hosts.setDropping(node, fromFirst, true));
            ring.awaitRing(ring.nodesBut(1));
            claimStatus(ring, 2, 1, "packets from node 1 to node 2 are lost");
            // Only a node that still hears node 1 has it in quarantine.
            claimStatus(ring, 4, 1, "it cannot return while these packets are lost");

            List.of(2, 3).forEach(node -> hosts.setDropping(node, fromFirst, false));
            report().say("node 1 has returned to ring %s", ring.awaitRing().ringId());
        }
    }
}
