/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Namespaces.Cut;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The hard cases of two links: members must notice none of them, as long as one link joins each pair. */
@Command(
        name = "links",
        description = "Runs three encrypted nodes under load, with jumbo frames over IPv4 on one link and IPv6 on"
                + " another, and lets the links fail in many ways. In network namespaces; needs root,"
                + " ip, tc and iptables.")
final class LinksScenario extends Scenario {
    private static final int NODES = 3;
    private static final int JUMBO_BYTES = 9000;

    /** Longer than the token timeout. */
    private static final long FAULT_S = 5;

    @Option(names = "--mode", defaultValue = "passive", description = "The link_mode; by default ${DEFAULT-VALUE}.")
    private String mode;

    @Option(names = "--keep", description = "Keep the directory with configurations and logs.")
    private boolean isKept;

    private Namespaces hosts;
    private Ring ring;
    private Traffic traffic;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Links: " + NODES + " members in namespaces, two networks, " + mode + ", default timeouts";
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces opened = new Namespaces("totemic-links", NODES, JUMBO_BYTES).withNetwork();
                Ring started = new Ring(
                        RingOptions.of(isKept ? new String[] {"--keep"} : new String[0]),
                        opened,
                        NODES,
                        new CorosyncConf(NODES, opened::address)
                                .withLink(LinksScenario::ipv6)
                                .with("totem", "key: " + CorosyncConf.KEY, "link_mode: " + mode))) {
            hosts = opened;
            ring = started;
            traffic = new Traffic(ring, report());
            for (final int node : Cluster.nodes(NODES)) {
                hosts.run(node, "ip addr add " + ipv6(node) + "/64 dev eth1 nodad");
                hosts.setCut(0, node, Cut.SILENT, true);
                ring.startMember(node);
            }
            unnoticed("link 0 down from the start", () -> {}, hosts::heal);
            withOneRing();
            withNewRings();
            traffic.claimNoFaults();
            report().claim(ring.exceptions().isEmpty(), "no exceptions: %s", ring.exceptions());
        }
    }

    private static String ipv6(final int node) {
        return "fd00:97::" + node;
    }

    private void withOneRing() throws Exception {
        for (final Cut cut : Cut.values()) {
            unnoticed(
                    "link 0 of node 2 cut: " + cut,
                    () -> hosts.setCut(0, 2, cut, true),
                    () -> hosts.setCut(0, 2, cut, false));
        }
        unnoticed(
                "link 0 flaps",
                () -> {
                    for (int step = 0; step < 10; step++) {
                        hosts.setCut(0, 2, Cut.SILENT, step % 2 == 0);
                        TimeUnit.MILLISECONDS.sleep(700);
                    }
                },
                () -> {});
        unnoticed(
                "nodes 1 and 2 meet only on link 0, nodes 2 and 3 only on link 1",
                () -> filter("-A"),
                () -> filter("-D"));
        for (final int bytes : List.of(200, 700)) {
            unnoticed(
                    "link 0 passes only " + bytes + " bytes",
                    () -> hosts.narrowPath(2, bytes),
                    () -> hosts.narrowPath(2, JUMBO_BYTES));
        }
        traffic.claimOneSequence();
    }

    private void filter(final String action) {
        hosts.run(2, "ip6tables " + action + " INPUT -p udp -s " + ipv6(1) + " -j DROP");
        hosts.run(2, "iptables " + action + " INPUT -s " + hosts.address(3) + " -j DROP");
    }

    private void withNewRings() throws Exception {
        final long cutMs = System.currentTimeMillis();
        hosts.setCut(0, 3, Cut.SILENT, true);
        hosts.setCut(1, 3, Cut.SILENT, true);
        // GATHER lasts from the token timeout, 3.65 s, until the consensus timeout, 4.38 s later.
        TimeUnit.SECONDS.sleep(FAULT_S);
        hosts.setCut(0, 1, Cut.SILENT, true);
        ring.awaitRing(List.of(1, 2));
        ring.awaitRing(List.of(3));
        report().claim(
                        RingLog.of(ring.process(1)).changeTo(List.of(1), cutMs).isEmpty(),
                        "both links of node 3 cut, and link 0 of node 1 in GATHER: nodes 1 and 2 stay together");
        hosts.setCut(1, 3, Cut.SILENT, false);
        ring.awaitMembers();
        final long killedMs = System.currentTimeMillis();
        ring.kill(3);
        ring.awaitRing();
        final long tookMs = System.currentTimeMillis() - killedMs;
        report().claim(tookMs < 3000, "the last will of node 3 came over link 1: a new ring after %d ms", tookMs);
        hosts.heal();
    }

    private void unnoticed(final String what, final Traffic.Action fault, final Traffic.Action repair)
            throws Exception {
        final String before = ring.awaitMembers().ringId();
        traffic.write(List.of(1, 2), 500, 100);
        traffic.write(List.of(3), 100, 20_000);
        traffic.measure(what, () -> {
            fault.run();
            TimeUnit.SECONDS.sleep(FAULT_S);
            repair.run();
            TimeUnit.SECONDS.sleep(2);
        });
        traffic.claimDelivered();
        report().claim(ring.awaitRing().ringId().equals(before), "%s: still ring %s", what, before);
        // So that the next fault is no relapse.
        TimeUnit.SECONDS.sleep(2);
    }
}
