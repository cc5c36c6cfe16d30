/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What many idle daemons cost, and what a cut host costs them, beside Corosync. */
@Command(
        name = "compare-many",
        description = "Runs many idle daemons of Totemic with silence: 900, and then of Corosync. Measures their"
                + " traffic, and for how long a cut host stops delivery. Fails if Totemic waits for the token"
                + " timeout. Needs root.")
public final class CompareManyCommand extends Scenario {
    private static final int PROBE_INTERVAL_US = 50_000;

    @Option(names = "--nodes", defaultValue = "16", description = "By default ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--idle", defaultValue = "600", description = "Seconds; by default ${DEFAULT-VALUE}.")
    private int idleS;

    @Option(
            names = "--warm-up",
            defaultValue = "180",
            description =
                    "Seconds for the compilers of the JVMs, before the idle time begins; by default ${DEFAULT-VALUE}.")
    private int warmUpS;

    @Option(names = "--corosync-idle", defaultValue = "30", description = "Seconds; by default ${DEFAULT-VALUE}.")
    private int corosyncIdleS;

    @Option(names = "--cuts", defaultValue = "3", description = "By default ${DEFAULT-VALUE}.")
    private int cuts;

    @Option(names = "--without-corosync", description = "Measure only Totemic.")
    private boolean isWithoutCorosync;

    @Option(names = "--keep", description = "Keep the directories with the logs.")
    private boolean isKept;

    /** What the first node has sent since its start. */
    private record Sent(long bytes, long packets) {
        static Sent by(final RingUnderTest ring) throws IOException {
            final String[] counters = Files.readAllLines(
                            Path.of("/proc/" + ring.daemons().get(0), "net/dev"))
                    .stream()
                    .map(String::strip)
                    .filter(line -> line.startsWith("eth0:"))
                    .findFirst()
                    .orElseThrow()
                    .split("[: ]+", -1);
            return new Sent(Long.parseLong(counters[9]), Long.parseLong(counters[10]));
        }
    }

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return nodes + " encrypted daemons in namespaces, each with a client in C";
    }

    @Override
    protected void run() throws Exception {
        CorosyncPackages.require();
        final int tokenMs = Setting.defaultTokenMs(nodes);
        try (RingUnderTest ring = ring(Contender.TOTEMIC_CPG)) {
            warmUp(ring);
            report().claim(idle(ring, idleS) == 0, "the idle ring has not changed in %d s", idleS);
            report().claim(
                            cut(ring, tokenMs / 1000 + 1).stream().allMatch(gapMs -> gapMs < tokenMs),
                            "after each cut, delivery has resumed before the token timeout of %d ms",
                            tokenMs);
        }
        if (!isWithoutCorosync) {
            try (RingUnderTest ring = ring(Contender.COROSYNC_KNET)) {
                idle(ring, corosyncIdleS);
                // Token and consensus, and a margin.
                cut(ring, (int) (2.2 * tokenMs / 1000) + 6);
            }
        }
    }

    private RingUnderTest ring(final Contender contender) throws InterruptedException {
        final Setting setting = new Setting(true, Setting.ETHERNET_MTU_BYTES, nodes);
        final Namespaces hosts = new Namespaces("compare-many", nodes);
        final CorosyncNodes daemons = new CorosyncNodes(hosts, setting, isKept, "knet", Setting.DEFAULT_TOKEN, true);
        final RingUnderTest ring = new RingUnderTest(
                contender,
                setting,
                hosts,
                contender.isTotemic()
                        ? daemons.withSection("totemic", "silence: 900").servedByTotemic()
                        : daemons);
        report().say("%s: all clients are in one group", contender.label());
        return ring;
    }

    /** Many JVMs that start at once on few cores keep each other from answering, which says nothing of idle nodes. */
    private void warmUp(final RingUnderTest ring) throws InterruptedException {
        final long formations = ring.formations();
        TimeUnit.SECONDS.sleep(warmUpS);
        report().row(
                        "%s: %d new rings in the %d s of warming up",
                        ring.contender().label(), ring.formations() - formations, warmUpS);
    }

    /** Returns how many configurations the nodes have installed meanwhile. */
    private long idle(final RingUnderTest ring, final int seconds) throws IOException, InterruptedException {
        ring.settle();
        final long formations = ring.formations();
        // The costs are those of the second half, when the compilers of the JVM have done most of their work.
        final long halfMs = TimeUnit.SECONDS.toMillis(seconds) / 2;
        TimeUnit.MILLISECONDS.sleep(halfMs);
        final List<List<ProcessFigures>> times = ring.processorTimes();
        final Sent before = Sent.by(ring);
        TimeUnit.MILLISECONDS.sleep(halfMs);
        final Sent after = Sent.by(ring);
        final long formed = ring.formations() - formations;
        report().figure(
                        "%s: an idle node sends %d packets/s and %d kB/s, and takes %.1f %% of a core; %d new rings",
                        ring.contender().label(),
                        1000 * (after.packets - before.packets) / halfMs,
                        (after.bytes - before.bytes) / halfMs,
                        ring.cpuPercentSince(times).stream()
                                .mapToDouble(Double::doubleValue)
                                .average()
                                .orElseThrow(),
                        formed);
        return formed;
    }

    /** Cuts off one host after another. Returns the longest delay of a message of the first node for each cut. */
    private List<Long> cut(final RingUnderTest ring, final int seconds) throws InterruptedException {
        final NodeProcess sender = ring.members().get(0);
        final List<Long> gapsMs = new ArrayList<>();
        for (int each = 0; each < cuts; each++) {
            final int victim = nodes - each % (nodes - 1);
            ring.settle();
            ring.beginRun();
            sender.send("PROBE 100 " + PROBE_INTERVAL_US + " " + seconds);
            TimeUnit.SECONDS.sleep(1);
            ring.hosts().setCut(0, victim, Namespaces.Cut.SILENT, true);
            final NodeProcess.Line probed = sender.await("PROBED", 0);
            final Histogram delays = Histograms.create();
            Histograms.add(delays, probed.text(2));
            gapsMs.add(TimeUnit.NANOSECONDS.toMillis(delays.getMaxValue()));
            final List<Long> sizes = sender.reported("GROUP").stream()
                    .map(line -> line.number(0))
                    .toList();
            report().claim(
                            probed.number(0) == 0 && sizes.equals(List.of(nodes - 1L)),
                            "%s: every message has arrived, and only node %d has left; sizes of the group: %s",
                            ring.contender().label(),
                            victim,
                            sizes);
            ring.stop(List.of(sender));
            ring.hosts().setCut(0, victim, Namespaces.Cut.SILENT, false);
        }
        report().figure(
                        "%s: a cut host stops delivery for %s ms",
                        ring.contender().label(), gapsMs);
        return gapsMs;
    }
}
