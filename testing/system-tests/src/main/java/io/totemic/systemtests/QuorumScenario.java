/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Quorum decisions with options of votequorum, and how nodes explain them in their logs. */
@Command(
        name = "quorum",
        description = "Starts and kills nodes with options of votequorum, cuts four of them into halves, and checks how"
                + " each decision is explained.")
final class QuorumScenario extends Scenario {

    private static final long LIMIT_S = 180;

    @Mixin
    private RingOptions options;

    @Override
    protected String title() {
        return "Quorum decisions, token 1000 ms";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = ring(Hosts.LOOPBACK, 2, "two_node: 1")) {
            ring.startNode(1);
            claim(ring, false, "wait_for_all requires all 2", 1);
            ring.startNode(2);
            claim(ring, true, "2 of 2 votes are present, at least", 1, 2);
            ring.kill(2);
            claim(ring, true, "with two_node one node of two is enough", 1);
        }
        try (Ring ring = ring(Hosts.LOOPBACK, 3, "wait_for_all: 1")) {
            ring.startNode(1);
            ring.startNode(2);
            claim(ring, false, "2 of 3 votes are present, and wait_for_all requires all 3", 1, 2);
            ring.startNode(3);
            claim(ring, true, "3 of 3 votes are present, at least", 1, 2, 3);
            ring.kill(3);
            claim(ring, true, "2 of 3 votes are present, at least", 1, 2);
        }
        if (Namespaces.arePossible()) {
            tie();
        } else {
            report().say("no tie between network namespaces: that needs root, and ip of iproute2");
        }
    }

    private void tie() throws InterruptedException {
        try (Namespaces hosts = new Namespaces("totemic-quorum", 4);
                Ring ring = ring(hosts, 4, "auto_tie_breaker: 1")) {
            ring.nodes().forEach(ring::startNode);
            claim(ring, true, "4 of 4 votes are present", 1, 2, 3, 4);
            hosts.cutOff(List.of(3, 4));
            claim(ring, true, "the tie-breaker, node 1, is present", 1, 2);
            claim(ring, false, "the tie-breaker, node 1, is not present", 3, 4);
            hosts.heal();
            claim(ring, true, "4 of 4 votes are present", 1, 2, 3, 4);
        }
    }

    private Ring ring(final Hosts hosts, final int nodes, final String quorum) {
        report().say("%d nodes, %s", nodes, quorum);
        return new Ring(
                options,
                hosts,
                nodes,
                options.configuration(hosts, nodes, List.of()).with("quorum", quorum));
    }

    /** Claims that these nodes form a ring, and all decide the same with the same explanation. */
    private void claim(final Ring ring, final boolean isQuorate, final String explanation, final Integer... nodes)
            throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        for (final int node : nodes) {
            while (!lastExplanation(ring, node).contains(explanation) && System.nanoTime() - endNs < 0) {
                Thread.sleep(10);
            }
            report().claim(
                            lastExplanation(ring, node).contains(explanation)
                                    && ring.awaitRing(List.of(nodes)).isQuorate() == isQuorate,
                            "node %d %s quorate: %s",
                            node,
                            isQuorate ? "is" : "is not",
                            lastExplanation(ring, node));
        }
    }

    private static String lastExplanation(final Ring ring, final int node) {
        return ring.process(node).log().stream()
                .filter(line -> line.contains("[VOTEQ") && !line.contains("The identity of this cluster"))
                .reduce("no explanation yet", (earlier, later) -> later);
    }
}
