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
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/** What happens to the interfaces and cables of running nodes: they are created again, narrowed, and unreliable. */
@Command(
        name = "interfaces",
        description = "Creates a link-local interface again, lowers an MTU, and lets cables fail briefly."
                + " Needs root, ip and iptables.")
public final class InterfacesScenario extends SickScenario {

    private static final int NODES = 3;
    private static final String UNSTEADY = "is impaired: it loses packets again and again";
    private static final String HEALTHY = "3 of 3 nodes are up and quorate";

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Interfaces: " + NODES + " members, with link-local addresses on link 1";
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-interfaces", NODES).withNetwork()) {
            Ring.nodes(NODES).forEach(node -> addLinkLocal(hosts, node));
            withTwoLinks(hosts);
            withTheLinkLocalOneAlone(hosts);
        }
    }

    private static void addLinkLocal(final Namespaces hosts, final int node) {
        hosts.run(node, "ip addr add fe80::" + node + "/64 dev eth1");
    }

    private static void createAgain(final Namespaces hosts, final int node, final Duration pause)
            throws InterruptedException {
        hosts.createAgain(1, node, pause);
        addLinkLocal(hosts, node);
    }

    private void withTwoLinks(final Namespaces hosts) throws Exception {
        final CorosyncConf text = new CorosyncConf(NODES, hosts::address)
                .withLink(node -> "fe80::" + node + "%eth1")
                .with("totem", "key: " + CorosyncConf.KEY);
        try (Ring ring = ring(hosts, NODES, text)) {
            final RingLog.Installed before = ring.withMembers().awaitRing();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(20, 2000);
            claimLogged(ring, 1, "Link 1 to node 2 (fe80::2) is up");

            createAgain(hosts, 2, Duration.ofSeconds(3));
            claimLogged(ring, 1, "Link 1 to node 2 (fe80::2) is down");
            claimStatus(ring, 1, 0, HEALTHY);
            claimStatus(ring, 2, 0, HEALTHY);
            claimService(traffic, "link 1 alone carries the data of node 2", 2, () -> cut(hosts, 2, 4000, 4000));

            hosts.run(2, "ip link set eth0 mtu 1300");
            claimLogged(ring, 2, "The MTU of eth0, this host's interface of link 0, has fallen from 1500 to 1300");
            claimLogged(ring, 1, "do not reach node 2 (" + hosts.address(2) + ") on link 0");
            claimNotLogged(ring, 2, "do not reach");
            hosts.run(2, "ip link set eth0 mtu 1500");
            claimLogged(ring, 2, "The MTU of eth0, this host's interface of link 0, is 1500 now");

            cutBriefly(hosts, ring);
            traffic.claimAllInOneSequence();
            report().claim(ring.awaitRing().equals(before), "still ring %s", before.ringId());

            // Without load, because a member that loses many data frames may be left out as sick.
            loseSomePackets(hosts, ring);
        }
    }

    private void cutBriefly(final Namespaces hosts, final Ring ring) throws InterruptedException {
        final String toThird = "Link 0 to node 3 (" + hosts.address(3) + ") " + UNSTEADY;
        claimNotLogged(ring, 1, toThird);
        for (int time = 0; time < 5; time++) {
            cut(hosts, 3, 500, 3000);
        }
        claimStatus(ring, 1, 1, "link 0 to node 3 " + UNSTEADY);
        report().claim(
                        ring.process(1).log().stream()
                                        .filter(line -> line.contains(toThird))
                                        .count()
                                == 1,
                        "node 1 logs one warning for five cuts of 0.5 s");
    }

    private void loseSomePackets(final Namespaces hosts, final Ring ring) throws InterruptedException {

        final String toSecond = "Link 0 to node 2 (" + hosts.address(2) + ") " + UNSTEADY;
        claimNotLogged(ring, 1, toSecond);
        hosts.setDropping(2, "-i eth0 -m statistic --mode random --probability 0.05", true);
        claimLogged(ring, 1, toSecond);
        claimNotLogged(ring, 1, "(fe80::3) is impaired");
    }

    private static void cut(final Namespaces hosts, final int node, final long cutMs, final long pauseMs)
            throws InterruptedException {
        hosts.setCut(0, node, Namespaces.Cut.SILENT, true);
        TimeUnit.MILLISECONDS.sleep(cutMs);
        hosts.setCut(0, node, Namespaces.Cut.SILENT, false);
        TimeUnit.MILLISECONDS.sleep(pauseMs);
    }

    /** The addresses name no interface, as in files of Corosync. */
    private void withTheLinkLocalOneAlone(final Namespaces hosts) throws Exception {
        final CorosyncConf text =
                new CorosyncConf(NODES, node -> "fe80::" + node).with("totem", "key: " + CorosyncConf.KEY);
        try (Ring ring = ring(hosts, NODES, text).withMembers()) {
            createAgain(hosts, 2, Duration.ZERO);
            claimLogged(ring, 2, "eth1, the interface of link 0, is back or new");
            claimStatus(ring, 2, 0, HEALTHY);
            ring.awaitMembers();
            final Traffic traffic = new Traffic(ring, report());
            // More than a window, so the reports of the receivers must get through as well.
            traffic.write(100, 20_000);
            TimeUnit.SECONDS.sleep(3);
            traffic.claimDelivered();
        }
    }
}
