/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Whether a ring keeps its members while the way to one of them is congested, beside Corosync. */
@Command(
        name = "compare-congestion",
        description = "Makes the way to the last node congested or lossy, for Totemic and for Corosync with default"
                + " timeouts, and counts the runs in which the ring keeps its members."
                + " Needs root, iperf3 and iptables.")
public final class CompareCongestionCommand extends Scenario {

    /** Whose daemons run. All have the same clients. */
    enum Engine {
        COROSYNC,
        TOTEMIC,
        /** Totemic with {@code silence: 900}, which needs three nodes. */
        SILENCE
    }

    private static final List<String> DEFAULT_TIMEOUTS = List.of("token: 3000", "token_coefficient: 650");

    /** Node 1 sends 100 KB every 3 s, which stands for a CIB. The others send 1 KB five times a second. */
    private static final String LONG_PROBES = "PROBE 100000 3000000 ";

    private static final String SHORT_PROBES = "PROBE 1000 200000 ";
    private static final double NS_PER_SECOND = 1e9;

    @Option(names = "--engines", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Engine> engines = List.of(Engine.values());

    @Option(names = "--paths", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<BadPath> paths = List.of(BadPath.values());

    @Option(names = "--nodes", split = ",", defaultValue = "2,3", description = "By default ${DEFAULT-VALUE}.")
    private List<Integer> sizes;

    @Option(names = "--runs", defaultValue = "5", description = "Runs on each path; by default ${DEFAULT-VALUE}.")
    private int runs;

    @Option(names = "--seconds", defaultValue = "20", description = "Length of a run; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--keep", description = "Keep the directories with configurations and logs.")
    private boolean isKept;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        CorosyncPackages.require();
        ScenarioFailure.unless(Files.exists(Path.of("/usr/bin/iperf3")), "iperf3 is missing; install that package");
        return "Congestion: nodes in namespaces, " + runs + " runs of " + seconds + " s on each path";
    }

    @Override
    protected void run() throws Exception {
        for (final int nodes : sizes) {
            final Map<Engine, Map<BadPath, Integer>> kept = new EnumMap<>(Engine.class);
            for (final Engine engine : engines) {
                if (engine != Engine.SILENCE || nodes > 2) {
                    kept.put(engine, measure(engine, nodes));
                }
            }
            kept.getOrDefault(Engine.TOTEMIC, Map.of()).forEach((path, ours) -> {
                // Without a measurement, Corosync is taken to keep its members.
                if (kept.getOrDefault(Engine.COROSYNC, Map.of()).getOrDefault(path, runs) == runs) {
                    report().claim(ours == runs, "%d nodes, %s: Totemic keeps its members", nodes, path.description());
                }
            });
        }
    }

    /** Returns in how many runs on each path the ring has kept its members. */
    private Map<BadPath, Integer> measure(final Engine engine, final int nodes)
            throws IOException, InterruptedException {
        final Map<BadPath, Integer> kept = new EnumMap<>(BadPath.class);
        RingUnderTest ring = start(engine, nodes);
        try {
            for (final BadPath path : paths) {
                final Histogram delays = Histograms.create();
                int keptRuns = 0;
                long late = 0;
                double lostPercent = 0;
                for (int run = 0; run < runs; run++) {
                    ring.settle();
                    ring.beginRun();
                    ring.members()
                            .forEach(
                                    member -> member.send((member.node() == 1 ? LONG_PROBES : SHORT_PROBES) + seconds));
                    lostPercent += path.inflict(ring.hosts(), nodes, seconds) / runs;
                    final OptionalLong lateInRun =
                            hasKeptMembers(ring) ? addDelays(ring, delays) : OptionalLong.empty();
                    late += lateInRun.orElse(0);
                    if (lateInRun.isPresent() && hasKeptMembers(ring)) {
                        keptRuns++;
                        ring.stop(ring.members());
                    } else {
                        // A ban would reach into the next run, and Corosync may never finish its recovery.
                        ring.close();
                        ring = start(engine, nodes);
                    }
                }
                kept.put(path, keptRuns);
                report().row(
                                "%s, %d nodes, %s: members kept in %d of %d runs, longest delay %.1f s,"
                                        + " %d messages later still, %.0f %% of packets dropped, load %s",
                                engine,
                                nodes,
                                path.description(),
                                keptRuns,
                                runs,
                                delays.getMaxValue() / NS_PER_SECOND,
                                late,
                                lostPercent,
                                ProcessFigures.load());
            }
        } finally {
            ring.close();
        }
        return kept;
    }

    private static boolean hasKeptMembers(final RingUnderTest ring) {
        return ring.members().stream().allMatch(member -> member.count("GROUP") == 0);
    }

    /**
     * Adds the time until each sender gets its message back. Returns for how many it has given up waiting; empty if the
     * ring has stopped for good.
     */
    private OptionalLong addDelays(final RingUnderTest ring, final Histogram delays) throws InterruptedException {
        long late = 0;
        for (final NodeProcess member : ring.members()) {
            try {
                final NodeProcess.Line probed = member.await("PROBED", 0);
                late += probed.number(0);
                Histograms.add(delays, probed.text(2));
            } catch (final ScenarioFailure stuck) {
                report().say("the run counts as lost: %s", stuck.getMessage());
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(late);
    }

    private RingUnderTest start(final Engine engine, final int nodes) throws InterruptedException {
        final Setting setting = new Setting(true, Setting.ETHERNET_MTU_BYTES, nodes);
        final Namespaces hosts = new Namespaces("congestion-" + engine.name().toLowerCase(Locale.ROOT) + nodes, nodes);
        // Each packet crosses the virtual cable by itself, as on a real one.
        Cluster.nodes(nodes).forEach(node -> hosts.run(node, "ip link set eth0 gso_max_segs 1"));
        final CorosyncNodes daemons = new CorosyncNodes(hosts, setting, isKept, "knet", DEFAULT_TIMEOUTS, true);
        return switch (engine) {
            case COROSYNC -> new RingUnderTest(Contender.COROSYNC_KNET, setting, hosts, daemons);
            case TOTEMIC -> new RingUnderTest(Contender.TOTEMIC_CPG, setting, hosts, daemons.servedByTotemic());
            case SILENCE ->
                new RingUnderTest(
                        Contender.TOTEMIC_CPG,
                        setting,
                        hosts,
                        daemons.withSection("totemic", "silence: 900").servedByTotemic());
        };
    }
}
