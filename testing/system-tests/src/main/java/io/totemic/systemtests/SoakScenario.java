/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.simulation.trace.RecordedRun;
import io.totemic.simulation.trace.TraceCheck;
import io.totemic.simulation.trace.TraceReader;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A ring under load loses two nodes and gets them back, again and again. */
@Command(
        name = "soak",
        description = "Kills two nodes of a ring under load in each round and compares what the survivors received.")
final class SoakScenario extends Scenario {

    private static final long RING_ALLOWED_MS = 30_000;
    private static final long WRITING_MS = 1_000;
    private static final int WRITERS = 3;

    @Mixin
    private RingOptions options;

    @Option(names = "--nodes", defaultValue = "5", description = "By default ${DEFAULT-VALUE}, at least 5.")
    private int nodeCount;

    @Option(names = "--rounds", defaultValue = "10", description = "By default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--rate", defaultValue = "1000", description = "Messages a second of each of three writers.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "100", description = "Length of a message.")
    private int bytes;

    @Option(
            names = "--traces",
            description = "Directory where all nodes record what happens; checked at the end as the simulator does.")
    private Path traces;

    @Option(
            names = "--starve",
            paramLabel = "SEED",
            description = "Take the cores from the nodes for up to 4 s, again and again; needs chrt and nice.")
    private Long starveSeed;

    @Override
    protected String title() {
        ScenarioFailure.unless(
                nodeCount >= 5 && rate >= 1 && rounds >= 1,
                "--nodes must be at least 5, --rate and --rounds at least 1");
        return "Soak: " + nodeCount + " members, " + WRITERS + " x " + rate + " messages/s of " + bytes
                + " bytes, two kills in each of " + rounds + " rounds";
    }

    @Override
    protected void run() throws Exception {
        if (traces != null) {
            Files.createDirectories(traces);
            for (int node = 1; node <= nodeCount; node++) {
                Files.deleteIfExists(traceOf(node));
            }
        }
        try (Ring ring = new Ring(options, nodeCount);
                Starvation starvation = starveSeed == null ? null : new Starvation(starveSeed)) {
            ring.nodes().forEach(node -> start(ring, node));
            ring.awaitMembers();
            if (starvation != null) {
                starvation.begin();
            }
            final Traffic traffic = new Traffic(ring, report());
            for (int round = 1; round <= rounds; round++) {
                round(round, ring, traffic);
            }
            traffic.claimNoFaults();
            traffic.claimSameBetweenRings();
        }
        if (traces != null) {
            claimNoViolations();
        }
    }

    private void start(final Ring ring, final int node) {
        ring.startMember(
                node,
                starveSeed == null ? List.of() : Starvation.LOWEST_PRIORITY,
                traces == null ? List.of() : List.of("--trace", traceOf(node).toString()));
    }

    private Path traceOf(final int node) {
        return traces.resolve("node-" + node + ".trace").toAbsolutePath();
    }

    private void round(final int round, final Ring ring, final Traffic traffic) throws Exception {
        final TreeSet<Integer> writers = new TreeSet<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add((round + 2 * i) % nodeCount + 1);
        }
        // Both distances, so that the representative, its neighbours, writers and listeners are hit in turn.
        final int first = (round * 2) % nodeCount + 1;
        final int second = (first + round % 2) % nodeCount + 1;
        traffic.write(writers, rate, bytes);
        for (final int victim : List.of(first, second)) {
            Thread.sleep(WRITING_MS);
            final long killedMs = System.currentTimeMillis();
            ring.kill(victim);
            ring.awaitRing();
            final long ringMs = System.currentTimeMillis() - killedMs;
            final String outcome = "round " + round + ": node " + victim + " killed, new ring after " + ringMs + " ms";
            if (starveSeed == null) {
                report().claim(ringMs <= RING_ALLOWED_MS, "%s", outcome);
            } else {
                report().say("%s", outcome);
            }
        }
        Thread.sleep(WRITING_MS);
        if (starveSeed == null) {
            traffic.claimDelivered();
        } else {
            // Rings of starved nodes part, and what is sent in one part is not for the other.
            traffic.stop(writers);
        }
        start(ring, first);
        start(ring, second);
        ring.awaitMembers();
    }

    private void claimNoViolations() throws Exception {
        final RecordedRun run = TraceReader.read(
                Ring.nodes(nodeCount).stream().map(this::traceOf).toList());
        final List<String> violations = TraceCheck.violations(run);
        report().claim(
                        violations.isEmpty() && run.groupEvents() > 0,
                        "traces: %d events on rings, %d in the group, %d notes; violations: %s",
                        run.ringEvents(),
                        run.groupEvents(),
                        run.notes().size(),
                        violations);
    }
}
