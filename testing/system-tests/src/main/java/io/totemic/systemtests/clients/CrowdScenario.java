/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keepers with the default heap hold a thousand clients for a long time, and through a rolling restart. */
@Command(name = "crowd", description = "Clients with a lock, a watch and a consumer each outlast a rolling restart.")
public final class CrowdScenario extends Scenario {
    private static final int PERIODS = 5;
    private static final double GROWTH_MAX_MIB = 8;
    private static final int STOP_LIMIT_S = 60;
    private static final int ARRIVED_WITHIN_S = 600;

    /** Keepers and clients share the machine, so a keeper starts again only when its clients have moved. */
    private static final Duration DOWN_FOR = Duration.ofSeconds(10);

    @Mixin
    private RingOptions options;

    @Option(names = "--clients", defaultValue = "1000", description = "By default ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--seconds",
            defaultValue = "600",
            description = "How long they work before the restart; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--calm",
            defaultValue = "30",
            description = "Seconds between the return of a keeper and the next stop; by default ${DEFAULT-VALUE}.")
    private int calmSeconds;

    @Override
    protected String title() {
        return clients + " clients with a lock, a watch and a consumer each, for " + seconds + " s and a restart";
    }

    @Override
    protected void run() throws Exception {
        try (KeeperRing ring = new KeeperRing(options)) {
            Credentials.create(ring.directory());
            ring.nodes().forEach(ring::startNode);
            ring.awaitReady();
            final NodeProcess crowd = Crowd.start(ring);
            try {
                crowd.send("GATHER " + clients);
                report().say(
                                "%d clients have come",
                                crowd.await("ARRIVED", 0, ARRIVED_WITHIN_S).number(0));
                crowd.send("DRIVE");
                watchMemory(ring, crowd);
                restartEach(ring, crowd);
                Crowd.check(crowd, clients, report());
                report().figure("%s", Crowd.suspensions(crowd));
            } finally {
                crowd.beginToKill();
            }
            report().claim(ring.exceptions().isEmpty(), "no keeper has logged an exception %s", ring.exceptions());
        }
    }

    private void watchMemory(final KeeperRing ring, final NodeProcess crowd) throws InterruptedException {
        final long formations = ring.formations();
        final double[] heapsMib = new double[PERIODS];
        for (int period = 0; period < PERIODS; period++) {
            Thread.sleep(TimeUnit.SECONDS.toMillis(seconds) / PERIODS);
            heapsMib[period] = largestHeapMib(ring);
            report().say(
                            "the largest live heap of a keeper is %.1f MiB; %d failures so far",
                            heapsMib[period], troublesOf(crowd));
        }
        final double growthMib = heapsMib[PERIODS - 1] - heapsMib[0];
        report().claim(
                        growthMib <= GROWTH_MAX_MIB,
                        "it has grown by %.1f MiB, at most %.0f",
                        growthMib,
                        GROWTH_MAX_MIB);
        report().claim(ring.formations() == formations, "the ring has stayed");
    }

    private static int troublesOf(final NodeProcess crowd) {
        return crowd.count("FAILED") + crowd.count("SUSPENDED");
    }

    private static double largestHeapMib(final KeeperRing ring) throws InterruptedException {
        double mostMib = 0;
        for (final NodeProcess keeper : ring.processes()) {
            mostMib = Math.max(mostMib, ClientsScenario.liveHeapMib(keeper));
        }
        return mostMib;
    }

    private void restartEach(final KeeperRing ring, final NodeProcess crowd) throws InterruptedException {
        for (final int node : ring.nodes()) {
            ring.stop(node, STOP_LIMIT_S);
            Thread.sleep(DOWN_FOR.toMillis());
            ring.startNode(node);
            ring.awaitReady();
            TimeUnit.SECONDS.sleep(calmSeconds);
            report().say("keeper %d was restarted; %d failures so far", node, troublesOf(crowd));
        }
        report().say("the largest live heap of a keeper is %.1f MiB", largestHeapMib(ring));
    }
}
