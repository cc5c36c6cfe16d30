/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.Traffic;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/** A mistyped address on the second link of two nodes belongs to a node of another cluster. */
@Command(
        name = "wrong-link",
        description = "Gives a node's second link the address of another cluster's node, and prefers that link."
                + " Needs root and ip.")
public final class WrongLinkScenario extends SickScenario {
    private static final String CAUSE = "a node of another cluster answers at that address";

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Wrong link: two members, and a node of another cluster";
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-wrong-link", 3).withNetwork();
                Ring other = ring(hosts, 3, otherCluster(hosts));
                Ring ring = ring(hosts, 2, mistyped(hosts))) {
            other.startNode(3);
            other.awaitRing();
            final RingLog.Installed before = ring.withMembers().awaitRing();
            claimLogged(ring, 1, "Link 1 to node 2 (" + hosts.addressOn(1, 3) + ") is down: " + CAUSE);
            claimStatus(ring, 1, 1, "link 1 to node 2 is down: " + CAUSE);

            final Traffic traffic = new Traffic(ring, report());
            traffic.write(100, 100);
            final CorosyncConf preferring =
                    mistyped(hosts).with("totem", "interface {", "linknumber: 1", "knet_link_priority: 20", "}");
            Files.writeString(ring.configurationOf(1), preferring.toString());
            claimReload(ring, 1);
            // Longer than the token timeout and the consensus timeout together.
            TimeUnit.SECONDS.sleep(8);

            traffic.claimAllInOneSequence();
            report().claim(ring.awaitRing().equals(before), "still ring %s", before.ringId());
        }
    }

    private static CorosyncConf mistyped(final Namespaces hosts) {
        return new CorosyncConf(2, hosts::address)
                .withLink(node -> hosts.addressOn(1, node == 2 ? 3 : node))
                .with("totem", "key: " + CorosyncConf.KEY)
                .with("quorum", "two_node: 1");
    }

    /** Its nodes 1 and 2 are at addresses that no host has. */
    private static CorosyncConf otherCluster(final Namespaces hosts) {
        return new CorosyncConf(3, node -> hosts.address(node == 3 ? node : 10 + node))
                .withLink(node -> hosts.addressOn(1, node == 3 ? node : 10 + node))
                .with("totem", "cluster_name: other", "key: " + "o".repeat(CorosyncConf.KEY.length()));
    }
}
