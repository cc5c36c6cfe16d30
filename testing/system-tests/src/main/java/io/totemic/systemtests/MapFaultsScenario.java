/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Applications that write to a replicated map are killed, stopped and restarted. */
@Command(
        name = "map-faults",
        description =
                "Kills, stops and restarts three processes with a map, and checks that no answered write is lost.")
final class MapFaultsScenario extends Scenario {

    private static final int NODES = 3;

    /** Long enough for the others to form a ring without the stopped node. */
    private static final long STOPPED_MS = 4_000;

    /** The hand-over takes 20 s at most. */
    private static final long END_LIMIT_S = 40;

    @Mixin
    private RingOptions options;

    @Option(names = "--rounds", defaultValue = "3", description = "By default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--durable", description = "Keep the map on disk too.")
    private boolean isDurable;

    @Option(
            names = "--leased-reads",
            description =
                    "Read under the lease all the time, check each read, and cut nodes off too. Needs root and ip.")
    private boolean hasLeasedReads;

    @Override
    protected String title() {
        return rounds + " rounds of SIGKILL, SIGSTOP and a rolling restart, with a map "
                + (isDurable ? "on disk" : "in memory") + (hasLeasedReads ? "; leased reads and partitions" : "");
    }

    @Override
    protected void run() throws Exception {
        if (hasLeasedReads) {
            Namespaces.requirePossible();
        }
        try (Hosts hosts = hasLeasedReads ? new Namespaces("totemic-map", NODES) : Hosts.LOOPBACK;
                Ring ring = new Ring(options, hosts, NODES, options.configuration(hosts, NODES, List.of()))) {
            final MapWriters writers = new MapWriters(ring, isDurable, hasLeasedReads, 1);
            ring.nodes().forEach(writers::start);
            writers.awaitAnswers();
            for (int round = 0; round < rounds; round++) {
                final int victim = 1 + round % NODES;
                if (hosts instanceof Namespaces network) {
                    network.cutOff(List.of(victim));
                    Thread.sleep(STOPPED_MS);
                    network.heal();
                    writers.claimNothingLost(report(), "node " + victim + " was cut off");
                }
                round(ring, writers, victim);
            }
            writers.claimFreshReads(report());
            // No node is left that they could hand over to.
            for (final int node : ring.nodes()) {
                ring.kill(node);
            }
        }
    }

    private void round(final Ring ring, final MapWriters writers, final int victim) throws InterruptedException {
        ring.kill(victim);
        writers.claimNothingLost(report(), "node " + victim + " was killed");
        writers.start(victim);
        writers.awaitAnswers();

        ring.process(victim).signal("STOP");
        Thread.sleep(STOPPED_MS);
        ring.process(victim).signal("CONT");
        writers.claimNothingLost(report(), "node " + victim + " was stopped");

        for (final int node : ring.nodes()) {
            ring.stop(node, END_LIMIT_S);
            writers.start(node);
            ring.awaitRing();
        }
        writers.claimNothingLost(report(), "all were restarted");
    }
}
