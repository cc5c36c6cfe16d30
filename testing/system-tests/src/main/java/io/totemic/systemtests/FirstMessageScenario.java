/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.LoadedRingScenario;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** How long a message takes to be delivered everywhere when the ring was idle, and when it was not quite idle. */
@Command(
        name = "first-message",
        description = "Sends one message at a time to a ring that was idle, and one every 20 ms.")
final class FirstMessageScenario extends LoadedRingScenario {

    private static final int WARM_UP_RATE = 500;

    @Option(
            names = "--tries",
            defaultValue = "200",
            description = "Messages after a pause; by default ${DEFAULT-VALUE}.")
    private int tries;

    @Option(
            names = "--idle",
            defaultValue = "1500",
            description =
                    "Idle time in ms before each; by default ${DEFAULT-VALUE}: the ring holds its token after some"
                            + " 10 ms, and its loops sleep after 100 ms without data.")
    private long idleMs;

    @Option(names = "--long-tries", defaultValue = "10", description = "As many again after 10 s each.")
    private int longTries;

    @Option(
            names = "--interval",
            defaultValue = "20",
            description = "From message to message in ms, for the second part.")
    private long intervalMs;

    @Option(names = "--warm-up", defaultValue = "40", description = "Seconds of load for the compilers.")
    private int warmUpS;

    @Option(names = "--bytes", defaultValue = "100", description = "Length of a message.")
    private int bytes;

    @Override
    protected String title() {
        ScenarioFailure.unless(
                tries >= 1 && idleMs >= 1 && intervalMs >= 1 && longTries >= 0,
                "--tries, --idle and --interval must be at least 1, --long-tries at least 0");
        return "First message: " + bytes + " bytes from each of " + NODES
                + " nodes in turn, until the last node has received them";
    }

    @Override
    protected void disturb(final Ring ring, final Traffic traffic) throws Exception {
        // Until the path of a message is compiled, the token waits for the time slices of the compilers.
        times(ring, "just started, every 20 ms", 100, 20);
        traffic.write(WARM_UP_RATE, bytes);
        TimeUnit.SECONDS.sleep(warmUpS);
        traffic.claimDelivered();
        times(ring, "warming up, every 2 ms", 1_000, 2);
        times(ring, "first after " + idleMs + " ms", tries, idleMs);
        times(ring, "first after 10000 ms", longTries, 10_000);

        times(ring, "every " + intervalMs + " ms", Math.max(tries, 500), intervalMs);

        times(ring, "without a pause", 2_000, 0);
    }

    /** Sends one message at a time and waits until all nodes have received it, then for {@code pauseMs}. */
    private void times(final Ring ring, final String what, final int count, final long pauseMs)
            throws InterruptedException {
        final Histogram histogram = Histograms.create();
        for (int i = 0; i < count; i++) {
            Thread.sleep(pauseMs);
            final Map<NodeProcess, Integer> before =
                    new TreeMap<>((one, other) -> Integer.compare(one.node(), other.node()));
            ring.processes().forEach(process -> before.put(process, process.count("ONE")));
            ring.process(i % NODES + 1).send("ONE " + bytes);
            long longestNs = 0;
            for (final Map.Entry<NodeProcess, Integer> each : before.entrySet()) {
                longestNs = Math.max(
                        longestNs, each.getKey().await("ONE", each.getValue()).number(0));
            }
            Histograms.record(histogram, longestNs);
        }
        if (count > 0) {
            report().figure("%-26s %s", what, Histograms.summary(histogram));
        }
    }
}
