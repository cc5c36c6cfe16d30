/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessorLimits;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Keepers with little processor time meet many clients at once, as after a power cut in a small cluster. */
@Command(name = "stampede", description = "Clients start at once on keepers that have a quarter of a core each.")
public final class StampedeScenario extends Scenario {
    private static final int ARRIVED_WITHIN_S = 400;
    private static final Duration SERVED_FOR = Duration.ofSeconds(20);

    @Mixin
    private RingOptions options;

    @Option(names = "--clients", defaultValue = "200", description = "By default ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--percent",
            defaultValue = "25",
            description = "The share of a core for each keeper; by default ${DEFAULT-VALUE}.")
    private int percent;

    @Override
    protected String title() {
        return clients + " clients start at once on three keepers with " + percent + " % of a core each";
    }

    @Override
    protected void run() throws Exception {
        try (ProcessorLimits limits = new ProcessorLimits();
                KeeperRing ring = new KeeperRing(options)) {
            Credentials.create(ring.directory());
            ring.nodes().forEach(ring::startNode);
            ring.awaitReady();
            final long formations = ring.formations();
            for (final NodeProcess keeper : ring.processes()) {
                limits.limit(keeper.pid(), percent);
            }
            report().say("the keepers are ready, and limited");
            final NodeProcess crowd = Crowd.start(ring);
            try {
                crowd.send("RUSH " + clients);
                final long served = crowd.await("ARRIVED", 0, ARRIVED_WITHIN_S).number(0);
                report().claim(served == clients, "%d of %d clients have their locks", served, clients);
                crowd.send("DRIVE");
                Thread.sleep(SERVED_FOR.toMillis());
                Crowd.check(crowd, clients, report());
                // Cold keepers with so little time answer some heartbeats after more than 2 s. A lease must then end.
                report().figure("%s", Crowd.suspensions(crowd));
            } finally {
                crowd.beginToKill();
            }
            report().claim(ring.formations() == formations, "%d new rings", ring.formations() - formations);
            report().claim(ring.exceptions().isEmpty(), "no keeper has logged an exception %s", ring.exceptions());
        }
    }
}
