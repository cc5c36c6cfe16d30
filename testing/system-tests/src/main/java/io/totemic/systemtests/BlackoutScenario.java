/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.LoopDisk;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The power of all nodes fails while they write to a durable map. */
@Command(
        name = "blackout",
        description =
                "Kills three processes with a durable map at once, on disks that lose what was not synced. Needs root.")
final class BlackoutScenario extends Scenario {

    private static final int NODES = 3;
    private static final int LOAD_MAX_MS = 1_000;

    private static final long END_LIMIT_S = 30;

    @Mixin
    private RingOptions options;

    @Option(names = "--leased-reads", description = "Read under the lease all the time, and check each read.")
    private boolean hasLeasedReads;

    @Option(
            names = "--rounds",
            defaultValue = "50",
            description = "Blackouts in which each disk lost what was not synced; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--maps", defaultValue = "1", description = "Maps that share the log; by default ${DEFAULT-VALUE}.")
    private int maps;

    @Override
    protected String title() {
        return rounds + " power failures of " + NODES + " processes that write to a durable map, each on its own ext4";
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(
                maps == 1 || (maps > 1 && !hasLeasedReads),
                "give --maps 1 with --leased-reads, and at least 1 without");
        ScenarioFailure.unless(LoopDisk.isPossible(), "this needs root, and loop devices");
        try (LoopDisk first = new LoopDisk();
                LoopDisk second = new LoopDisk();
                LoopDisk third = new LoopDisk();
                Ring ring = new Ring(options, NODES)) {
            final List<LoopDisk> disks = List.of(first, second, third);
            for (final int node : ring.nodes()) {
                ring.configure(
                        node,
                        options.configuration(Hosts.LOOPBACK, NODES, List.of())
                                .with(
                                        "system",
                                        "state_dir: " + disks.get(node - 1).path())
                                .toString());
            }
            blackouts(ring, disks);
            report().claim(
                            linesWith(ring, "is fetched from the other nodes") == 0,
                            "no file was damaged; %d had a torn last record",
                            linesWith(ring, "is cut off"));
        }
    }

    private void blackouts(final Ring ring, final List<LoopDisk> disks) throws IOException, InterruptedException {
        final SplittableRandom random = new SplittableRandom(1);
        final MapWriters writers = new MapWriters(ring, true, hasLeasedReads, maps);
        ring.nodes().forEach(writers::start);
        int counted = 0;
        // The kernel may have just written its cache to a disk. Such a round is checked, and repeated.
        for (int round = 1; counted < rounds && round <= 2 * rounds; round++) {
            writers.awaitAnswers();
            Thread.sleep(random.nextInt(LOAD_MAX_MS));
            final long killedWithinNs = killAll(ring);
            boolean isCacheLost = true;
            for (final LoopDisk disk : disks) {
                isCacheLost &= disk.losePower();
            }
            counted += isCacheLost ? 1 : 0;

            // Any two must have it all.
            final int late = 1 + round % NODES;
            ring.nodesBut(late).forEach(writers::start);
            writers.claimNothingLost(
                    report(),
                    String.format(
                            Locale.ROOT,
                            "round %d, killed within %.1f ms, back without node %d",
                            round,
                            killedWithinNs / 1e6,
                            late));
            writers.start(late);
        }
        writers.claimNothingLost(report(), "in the end");
        writers.claimFreshReads(report());
        report().claim(
                        counted == rounds,
                        "%d times all were killed at once, and each disk lost a file that was not synced",
                        counted);
    }

    private static long killAll(final Ring ring) throws InterruptedException {
        final Collection<NodeProcess> processes = ring.processes();
        final long beganNs = System.nanoTime();
        for (final NodeProcess process : processes) {
            process.beginToKill();
        }
        final long tookNs = System.nanoTime() - beganNs;
        for (final NodeProcess process : processes) {
            process.awaitEnd(END_LIMIT_S);
        }
        for (final int node : ring.nodes()) {
            ring.kill(node);
        }
        return tookNs;
    }

    private static long linesWith(final Ring ring, final String text) {
        // The log of a node's first process goes on with those of the later ones.
        return ring.lives().stream()
                .limit(NODES)
                .flatMap(process -> process.log().stream())
                .filter(line -> line.contains(text))
                .count();
    }
}
