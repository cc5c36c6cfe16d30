/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.Traffic;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/** Nodes stop receiving the multicast group, as behind a switch that snoops IGMP without a querier. */
@Command(
        name = "lost-group",
        description = "Takes the multicast group from one node, then from all. Needs root, ip and iptables.")
public final class LostGroupScenario extends SickScenario {
    private static final int NODES = 3;
    private static final String GROUPS = "-d 224.0.0.0/4";
    private static final String WARNING = "is impaired: the node does not receive the multicast group 239.192.";
    private static final double DELAY_LIMIT_S = 2;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Lost group: " + NODES + " members with data_destination: multicast";
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-lost-group", NODES);
                Ring ring = ring(
                        hosts, NODES, configuration(hosts, NODES).with("totemic", "data_destination: multicast"))) {
            final RingLog.Installed before = ring.withMembers().awaitRing();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(100, 2000);
            traffic.awaitCaughtUp();

            claimService(traffic, "node 3 is deaf", DELAY_LIMIT_S, () -> {
                hosts.setDropping(3, GROUPS, true);
                claimLogged(ring, 1, "node 3 (" + hosts.address(3) + ") " + WARNING);
            });
            claimStatus(ring, 2, 1, "node 3 " + WARNING);
            claimService(traffic, "all are deaf", DELAY_LIMIT_S, () -> {
                ring.nodesBut(3).forEach(node -> hosts.setDropping(node, GROUPS, true));
                claimLogged(ring, 3, "node 1 (" + hosts.address(1) + ") " + WARNING);
            });
            traffic.claimAllInOneSequence();
            report().claim(ring.awaitRing().equals(before), "still ring %s", before.ringId());

            ring.stop(3, 30);
            ring.startMember(3);
            ring.awaitMembers();
            report().say("a deaf node has joined");
            ring.nodes().forEach(node -> hosts.setDropping(node, GROUPS, false));
            claimLogged(ring, 1, "Link 0 to node 2 (" + hosts.address(2) + ") is up");
            traffic.write(100, 2000);
            TimeUnit.SECONDS.sleep(2);
            traffic.claimDelivered();
        }
    }
}
