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
import io.totemic.systemtests.harness.Traffic.Measured;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Every link loses frames of all kinds. */
@Command(
        name = "loss",
        description = "Drops frames on every link of a ring under load: nothing may be missing or out of order.")
final class LossScenario extends LoadedRingScenario {

    @Option(names = "--loss", defaultValue = "5", description = "Percent of the frames of each link.")
    private double loss;

    @Option(
            names = "--packet-bytes",
            defaultValue = "0",
            description =
                    "The loss is of packets of this length, and a frame that needs several is lost with any of them;"
                            + " by default it is of whole frames.")
    private int packetBytes;

    @Option(names = "--rate", defaultValue = "5000", description = "Messages a second of each of three writers.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "1000", description = "Length of a message.")
    private int bytes;

    @Option(names = "--seconds", defaultValue = "20", description = "How long it is measured.")
    private int seconds;

    @Option(names = "--miss-count", defaultValue = "5", description = "miss_count_const; by default ${DEFAULT-VALUE}.")
    private int missCount;

    @Option(names = "--warm-up", defaultValue = "10", description = "Seconds of load before it is measured.")
    private int warmUp;

    @Option(names = "--seed", defaultValue = "1", description = "Of what is lost.")
    private long seed;

    @Override
    protected String title() {
        ScenarioFailure.unless(
                rate >= 1 && seconds >= 1 && packetBytes >= 0 && loss >= 0 && loss < 100,
                "--rate and --seconds must be at least 1, --packet-bytes at least 0, --loss from 0 to below 100");
        return "Loss: " + loss + " % of the " + (packetBytes == 0 ? "frames" : "packets of " + packetBytes + " bytes")
                + " of each link, " + NODES + " x " + rate + " messages/s of " + bytes + " bytes, seed " + seed;
    }

    @Override
    protected List<String> totem() {
        return List.of("miss_count_const: " + missCount);
    }

    @Override
    protected void disturb(final Ring ring, final Traffic traffic) throws Exception {
        traffic.write(rate, bytes);
        TimeUnit.SECONDS.sleep(warmUp);
        traffic.awaitCaughtUp();
        traffic.measure("without loss", seconds);
        for (final NodeProcess process : ring.processes()) {
            process.send("LOSE " + loss + " " + (seed * NODES + process.node()) + " " + packetBytes);
        }
        TimeUnit.SECONDS.sleep(1);
        final Measured measured = traffic.measure("with " + loss + " % loss", seconds);
        final double share = measured.messagesPerSecond().values().stream()
                        .mapToDouble(each -> each)
                        .min()
                        .orElse(0)
                / (NODES * (double) rate);
        report().claim(share > 0, "each node went on delivering");
        report().figure("%.1f %% of the messages that were due were delivered", 100 * share);
        for (final NodeProcess process : ring.processes()) {
            final long lost = process.ask("COUNTERS", "COUNTERS").number(0);
            report().claim(loss == 0 || lost > 0, "node %d has lost %d frames", process.node(), lost);
        }
    }
}
