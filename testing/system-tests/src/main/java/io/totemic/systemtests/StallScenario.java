/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.LoadedRingScenario;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A node stands still again and again, for less than the token timeout. */
@Command(
        name = "stall",
        description = "Stops a node of a saturated ring for less than the token timeout, again and again.")
final class StallScenario extends LoadedRingScenario {

    private static final double ALLOWED_SHARE = 0.8;

    @Option(
            names = "--pause",
            defaultValue = "300",
            description = "Length of a stop in ms; by default ${DEFAULT-VALUE}.")
    private long pauseMs;

    @Option(
            names = "--every",
            defaultValue = "2000",
            description = "From stop to stop in ms; by default ${DEFAULT-VALUE}.")
    private long everyMs;

    @Option(
            names = "--seconds",
            defaultValue = "60",
            description = "How long nodes are stopped; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--node", defaultValue = "2", description = "Which node is stopped; by default ${DEFAULT-VALUE}.")
    private int stopped;

    @Option(names = "--bytes", defaultValue = "1000", description = "Length of a message.")
    private int bytes;

    @Option(names = "--warm-up", defaultValue = "15", description = "Seconds of load before anything is measured.")
    private int warmUp;

    @Override
    protected String title() {
        ScenarioFailure.unless(
                pauseMs >= 1 && everyMs > pauseMs && seconds >= 1 && stopped >= 1 && stopped <= NODES,
                "--pause must be at least 1 and below --every, --node from 1 to " + NODES);
        return "Stall: " + NODES + " members send " + bytes + " bytes as fast as they are delivered, node " + stopped
                + " is stopped for " + pauseMs + " ms every " + everyMs + " ms, token: 1000";
    }

    @Override
    protected void disturb(final Ring ring, final Traffic traffic) throws Exception {
        traffic.write(Traffic.SATURATING, bytes);
        TimeUnit.SECONDS.sleep(warmUp);
        final double before =
                traffic.measure("undisturbed before", seconds / 6.0).meanPerSecond();
        final double disturbed = traffic.measure("with stops", () -> stopAgainAndAgain(ring.process(stopped)))
                .meanPerSecond();
        // The larger of both: a ring that was still warming up must not make the claim easy.
        final double undisturbed = Math.max(
                before, traffic.measure("undisturbed after", seconds / 6.0).meanPerSecond());
        final double share = disturbed / undisturbed * everyMs / (everyMs - pauseMs);
        report().claim(
                        share >= ALLOWED_SHARE,
                        "between the stops %.0f %% of the undisturbed %.0f messages/s",
                        100 * share,
                        undisturbed);
    }

    private void stopAgainAndAgain(final NodeProcess node) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - endNs < 0) {
            node.signal("STOP");
            Thread.sleep(pauseMs);
            node.signal("CONT");
            Thread.sleep(everyMs - pauseMs);
        }
    }
}
