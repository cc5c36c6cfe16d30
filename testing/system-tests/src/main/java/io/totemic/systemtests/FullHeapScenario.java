/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Three nodes under load, one of them in a JVM whose application fills the heap; a node that ends is started again. */
@Command(
        name = "full-heap",
        description = "Fills the heap under one of three nodes again and again: no member may miss a message.")
final class FullHeapScenario extends Scenario {

    private static final int NODES = 3;
    private static final int FILLED = 3;
    private static final long POLL_MS = 100;
    private static final long RESTART_MS = 1_000;

    @Mixin
    private RingOptions options;

    @Option(names = "--seconds", defaultValue = "60", description = "How long; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--rate", defaultValue = "2000", description = "Messages a second of each node; 0 for all it can.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "200", description = "Length of a message.")
    private int bytes;

    @Option(names = "--heap", defaultValue = "96", description = "MiB of the heap that is filled.")
    private int heapMib;

    @Option(names = "--every", defaultValue = "3000", description = "ms between two fills.")
    private int fillEveryMs;

    @Override
    protected String title() {
        return "Full heap: an application fills the " + heapMib + " MiB of node " + FILLED + " of " + NODES + " every "
                + fillEveryMs + " ms, " + NODES + " x " + (rate == 0 ? "all they can" : rate + " messages/s") + " of "
                + bytes + " bytes";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = new Ring(options, NODES)) {
            final Traffic traffic = new Traffic(ring, report());
            ring.nodes().forEach(node -> start(ring, node));
            ring.awaitMembers();
            traffic.write(rate, bytes);
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            while (System.nanoTime() - endNs < 0) {
                Thread.sleep(POLL_MS);
                for (final NodeProcess process : ring.processes()) {
                    if (!process.isAlive()) {
                        report().say("node %d has ended%s", process.node(), process.lastOutput());
                        // As a service manager does.
                        Thread.sleep(RESTART_MS);
                        start(ring, process.node()).await("JOINED", 0);
                        traffic.write(List.of(process.node()), rate, bytes);
                    }
                }
            }
            report().say("nodes have ended %d times", ring.lives().size() - NODES);
            // Ends the ring, so that what its members have received can be compared.
            ring.kill(FILLED);
            ring.awaitMembers();
            traffic.claimDelivered();
            traffic.claimNoFaults(ring.lives().stream()
                    .filter(life -> life.log().stream().anyMatch(line -> line.contains("Java heap space")))
                    .toList());
            traffic.claimSameBetweenRings();
        }
    }

    private NodeProcess start(final Ring ring, final int node) {
        return node == FILLED
                ? ring.startMember(
                        node,
                        List.of(),
                        Ring.child("member", "-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"),
                        List.of("--fill-heap-every", String.valueOf(fillEveryMs)))
                : ring.startMember(node);
    }
}
