/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What three nodes cost that have nothing to do. */
@Command(name = "idle", description = "Processor time and memory of nodes that have nothing to do.")
final class IdleScenario extends Scenario {

    @Mixin
    private RingOptions options;

    @Option(names = "--seconds", defaultValue = "30", description = "Measured; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "20", description = "Seconds before; by default ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    @Override
    protected String title() {
        return "Idle ring of 3 nodes for " + seconds + " s";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = new Ring(options, 3)) {
            ring.nodes().forEach(ring::startNode);
            final RingLog.Installed before = ring.awaitRing();
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            final Map<Integer, ProcessFigures> figures = new TreeMap<>();
            ring.processes().forEach(process -> figures.put(process.node(), ProcessFigures.of(process.pid())));
            TimeUnit.SECONDS.sleep(seconds);
            for (final NodeProcess process : ring.processes()) {
                final double percent = ProcessFigures.of(process.pid()).cpuPercentSince(figures.get(process.node()));
                report().figure(
                                "node %d: %.2f %% of a core; resident %d MiB, of which %d shared memory",
                                process.node(),
                                percent,
                                ProcessFigures.mebibytes(process.pid(), "VmRSS"),
                                ProcessFigures.mebibytes(process.pid(), "RssShmem"));
            }
            report().claim(ring.awaitRing().equals(before), "the ring is still %s", before.ringId());
        }
    }
}
