/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.LoadedRingScenario;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ratios;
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
            description = "Length of a turn in ms. Half of the turns begin with a stop; by default ${DEFAULT-VALUE}.")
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
                + " is stopped for " + pauseMs + " ms in every " + 2 * everyMs + " ms, token: 1000";
    }

    @Override
    protected void disturb(final Ring ring, final Traffic traffic) throws Exception {
        traffic.write(Traffic.SATURATING, bytes);
        TimeUnit.SECONDS.sleep(warmUp);
        // A turn is longer than usual, because it must hold a stop and the recovery from it.
        final double periodS = everyMs / 1e3;
        final double runningShare = (double) (everyMs - pauseMs) / everyMs;
        final Traffic.Action stop = () -> stopOnce(ring.process(stopped));
        final Ratios share = Ratios.ofTurns(
                (int) Math.ceil(seconds / periodS / 2),
                () -> traffic.measure("with a stop", stop).meanPerSecond() / runningShare,
                () -> traffic.measure("undisturbed", periodS).meanPerSecond());
        report().claim(
                        share.high() >= ALLOWED_SHARE,
                        "after a stop the ring carries %s of its undisturbed rate, not clearly below %.1f",
                        share,
                        ALLOWED_SHARE);
    }

    private void stopOnce(final NodeProcess node) throws InterruptedException {
        node.signal("STOP");
        Thread.sleep(pauseMs);
        node.signal("CONT");
        Thread.sleep(everyMs - pauseMs);
    }
}
