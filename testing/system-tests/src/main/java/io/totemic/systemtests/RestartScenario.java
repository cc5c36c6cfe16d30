/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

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
        description = "Starts three nodes, kills two of them, starts both again, and limits the time of each step.")
final class RestartScenario extends Scenario {

    private static final int NODES = 3;
    private static final long FORMED_MS = 5_000;
    private static final long TOKEN_MS = 1_000;
    private static final long CONSENSUS_MS = 1_200;
    private static final long SLACK_MS = 500;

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
        claim(
                "started " + nodes,
                System.currentTimeMillis(),
                FORMED_MS,
                true,
                ring.awaitChange(ring.nodes(), ring.nodes(), firstMs));
    }

    private void kill(final Ring ring, final int node, final boolean isQuorate) throws InterruptedException {
        final long killedMs = System.currentTimeMillis();
        ring.kill(node);
        claim(
                "killed " + node,
                killedMs,
                TOKEN_MS + CONSENSUS_MS + SLACK_MS,
                isQuorate,
                ring.awaitChange(ring.running(), ring.running(), killedMs));
    }

    private void claim(
            final String what,
            final long sinceMs,
            final long allowedMs,
            final boolean isQuorate,
            final Collection<Change> changes) {
        final long tookMs = changes.stream().mapToLong(Change::decisionMs).max().orElseThrow() - sinceMs;
        report().claim(
                        tookMs <= allowedMs && changes.stream().allMatch(change -> change.isQuorate() == isQuorate),
                        "%s: %d nodes are %s after %d ms, allowed %d ms",
                        what,
                        changes.size(),
                        isQuorate ? "a quorate ring" : "a ring without quorum",
                        tookMs,
                        allowedMs);
    }
}
