/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.LoadedRingScenario;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A node is flooded by its own application: the token must not wait for it, nor the messages of others. */
@Command(
        name = "flood",
        description = "Has many actors of one node multicast as fast as they are answered, and measures the rotation.")
final class FloodScenario extends LoadedRingScenario {

    private static final int FLOODED = 2;

    @Option(names = "--senders", defaultValue = "64", description = "Actors that flood; by default ${DEFAULT-VALUE}.")
    private int senders;

    @Option(names = "--seconds", defaultValue = "15", description = "How long each part is measured.")
    private int seconds;

    @Override
    protected String title() {
        ScenarioFailure.unless(senders >= 1 && seconds >= 1, "--senders and --seconds must be at least 1");
        return "Flood: " + senders + " actors of node " + FLOODED
                + " multicast as fast as they are answered, the other nodes send 100 messages/s each";
    }

    @Override
    protected void disturb(final Ring ring, final Traffic traffic) throws Exception {
        traffic.write(ring.nodesBut(FLOODED), 100, 100);
        TimeUnit.SECONDS.sleep(5);
        traffic.measure("before the flood", seconds);
        ring.process(FLOODED).send("FLOOD " + senders);
        TimeUnit.SECONDS.sleep(5);
        final double p99Micros =
                Histograms.micros(traffic.measure("in the flood", seconds).rotation(), 99);
        report().figure("rotation p99 is %.0f us in the flood", p99Micros);
    }
}
