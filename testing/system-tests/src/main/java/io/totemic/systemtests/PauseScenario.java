/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A node stands still as under a debugger or in a frozen virtual machine, and continues after a while. */
@Command(
        name = "pause",
        description = "Stops a node with SIGSTOP and resumes it: one ring of all again within 10 s, no restart.")
final class PauseScenario extends Scenario {

    private static final int PAUSED = 2;
    private static final long ALLOWED_MS = 10_000;

    @Mixin
    private RingOptions options;

    @Option(names = "--seconds", defaultValue = "15", description = "Length of the pause; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Override
    protected String title() {
        return "Pause of node " + PAUSED + " of 3 for " + seconds + " s";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = new Ring(options, 3)) {
            ring.nodes().forEach(ring::startNode);
            report().say("%s", ring.awaitRing());
            ring.process(PAUSED).signal("STOP");
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            report().say("%s", ring.awaitRing(ring.nodesBut(PAUSED)));
            TimeUnit.NANOSECONDS.sleep(endNs - System.nanoTime());
            ring.process(PAUSED).signal("CONT");
            final long resumedNs = System.nanoTime();
            final String ringId = ring.awaitRing().ringId();
            final long backMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - resumedNs);
            report().claim(backMs <= ALLOWED_MS, "ring %s of all, %d ms after the node was resumed", ringId, backMs);
        }
    }
}
