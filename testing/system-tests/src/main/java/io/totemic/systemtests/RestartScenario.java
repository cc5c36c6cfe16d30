/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Deadlines;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog.Change;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Three nodes are started, two are killed one after the other, and both are started again, as by an operator. */
@Command(
        name = "restart",
        description = "Starts three nodes, kills two of them, starts both again, and checks quorum after each step.")
final class RestartScenario extends Scenario {

    private static final int NODES = 3;

    @Mixin
    private RingOptions options;

    @Option(names = "--rounds", defaultValue = "3", description = "By default ${DEFAULT-VALUE}.")
    private int rounds;

    @Override
    protected String title() {
        return "Start, kill and restart of " + NODES + " nodes, token 1000 ms, " + rounds + " rounds";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = new Ring(options, NODES)) {
            start(ring, ring.nodes());
            for (int round = 0; round < rounds; round++) {
                final int first = 1 + (NODES - 1 + round) % NODES;
                final int second = 1 + round % NODES;
                kill(ring, first, true);
                kill(ring, second, false);
                start(ring, List.of(first, second));
            }
        }
    }

    private void start(final Ring ring, final List<Integer> nodes) throws InterruptedException {
        final long firstMs = System.currentTimeMillis();
        nodes.forEach(ring::startNode);
        final long startedMs = System.currentTimeMillis();
        final Collection<Change> changes = ring.awaitChange(ring.nodes(), ring.nodes(), firstMs);
        claimQuorum("started " + nodes, true, changes);
        report().figure("the start took %.2f s", secondsUntil(changes, startedMs));
    }

    private void kill(final Ring ring, final int node, final boolean isQuorate) throws InterruptedException {
        final long killedMs = System.currentTimeMillis();
        ring.kill(node);
        final Collection<Change> changes = ring.awaitChange(ring.running(), ring.running(), killedMs);
        claimQuorum("killed " + node, isQuorate, changes);
        final double tookS = secondsUntil(changes, killedMs);
        final double limitS = new Deadlines(options.configuration(Hosts.LOOPBACK, NODES, List.of())).exclusionS();
        report().claim(tookS <= limitS, "the new ring came after %.2f s of at most %.2f", tookS, limitS);
    }

    private static double secondsUntil(final Collection<Change> changes, final long sinceMs) {
        return (changes.stream().mapToLong(Change::decisionMs).max().orElseThrow() - sinceMs) / 1e3;
    }

    private void claimQuorum(final String what, final boolean isQuorate, final Collection<Change> changes) {
        report().claim(
                        changes.stream().allMatch(change -> change.isQuorate() == isQuorate),
                        "%s: %d nodes are %s",
                        what,
                        changes.size(),
                        isQuorate ? "a quorate ring" : "a ring without quorum");
    }
}
