/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.NodeProcess.Line;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** One subscriber stops receiving for a while. */
@Command(
        name = "subscriber",
        description =
                "Streams send as fast as they can while one subscriber receives nothing for a while: what waits for"
                        + " it is bounded, nothing is lost, and the others wait and then continue.")
final class SubscriberScenario extends Scenario {

    private static final int NODES = 3;
    private static final int SLOW = 3;
    private static final long LIMIT_S = 60;

    /** 16 MiB throttle the ring; up to 4 may be in the node's own send queue by then, and a few on the ring. */
    private static final long BACKLOG_LIMIT_BYTES = 24L << 20;

    @Mixin
    private RingOptions options;

    @Option(names = "--bytes", defaultValue = "1000", description = "Length of a message; by default ${DEFAULT-VALUE}.")
    private int bytes;

    @Option(
            names = "--stall",
            defaultValue = "30",
            description = "Seconds without receiving; by default ${DEFAULT-VALUE}.")
    private int stallSeconds;

    @Option(
            names = "--before",
            defaultValue = "10",
            description = "Seconds of load before and after; by default ${DEFAULT-VALUE}.")
    private int undisturbedSeconds;

    @Override
    protected String title() {
        ScenarioFailure.unless(
                bytes >= Long.BYTES && stallSeconds >= 1 && undisturbedSeconds >= 1,
                "--bytes must be at least 8, --stall and --before at least 1");
        return "Subscriber: streams of " + NODES + " nodes send " + bytes + " bytes as fast as they can; node " + SLOW
                + " receives nothing for " + stallSeconds + " s";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = new Ring(options, NODES).withMembers()) {
            for (final NodeProcess process : ring.processes()) {
                process.ask("STREAM", "STREAMED");
            }
            ring.processes().forEach(process -> process.send("STREAM-WRITE " + bytes));
            TimeUnit.SECONDS.sleep(undisturbedSeconds / 2);
            final double before = rate(ring, undisturbedSeconds);
            ring.process(SLOW).send("STALL");
            stall(ring.process(SLOW));
            ring.process(SLOW).send("RESUME");
            TimeUnit.SECONDS.sleep(undisturbedSeconds / 2);
            final double after = rate(ring, undisturbedSeconds);
            report().claim(after > 0, "the streams have resumed");
            report().figure("%.0f messages/s before, %.0f messages/s after", before, after);
            claimNothingLost(ring);
        }
    }

    private void stall(final NodeProcess slow) throws InterruptedException {
        long mostBacklog = 0;
        long mostHeapMib = 0;
        boolean wasThrottled = false;
        for (int second = 1; second <= stallSeconds; second++) {
            TimeUnit.SECONDS.sleep(1);
            final Line now = slow.ask("TAKEN", "TAKEN");
            mostBacklog = Math.max(mostBacklog, now.number(1));
            wasThrottled |= Boolean.parseBoolean(now.text(2));
            mostHeapMib = Math.max(mostHeapMib, now.number(3));
        }
        report().claim(wasThrottled, "the ring was throttled");
        report().claim(
                        mostBacklog <= BACKLOG_LIMIT_BYTES,
                        "at most %.1f MiB waited; heap in use at most %d MiB, resident %d MiB",
                        mostBacklog / 1024.0 / 1024.0,
                        mostHeapMib,
                        ProcessFigures.mebibytes(slow.pid(), "VmRSS"));
    }

    private static long taken(final NodeProcess process) throws InterruptedException {
        return process.ask("TAKEN", "TAKEN").number(0);
    }

    private static double rate(final Ring ring, final int seconds) throws InterruptedException {
        final long before = taken(ring.process(1));
        final long beganNs = System.nanoTime();
        TimeUnit.SECONDS.sleep(seconds);
        return (taken(ring.process(1)) - before) * 1e9 / (System.nanoTime() - beganNs);
    }

    private void claimNothingLost(final Ring ring) throws InterruptedException {
        long sent = 0;
        for (final NodeProcess process : ring.processes()) {
            sent += process.ask("STREAM-STOP", "WRITTEN").number(0);
        }
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        for (final NodeProcess process : ring.processes()) {
            while (taken(process) != sent && System.nanoTime() - endNs < 0) {
                Thread.sleep(100);
            }
            final long taken = taken(process);
            report().claim(
                            taken == sent && process.count("FAULT") == 0,
                            "node %d received %d of %d messages, out of order: %s",
                            process.node(),
                            taken,
                            sent,
                            process.reported("FAULT"));
        }
    }
}
