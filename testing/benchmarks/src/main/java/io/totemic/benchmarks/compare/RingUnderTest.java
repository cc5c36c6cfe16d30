/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.NodeProcess.Line;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** The ring of one contender in namespaces of its own. Closing it ends its processes and removes the namespaces. */
final class RingUnderTest implements AutoCloseable {

    /** How far a member has come. */
    record Counted(long messages, long atNs, String hash, long gaps) {}

    private static final long LIMIT_S = 60;
    private static final int MOST_SHOWN = 4;
    private static final double NANOS_PER_MICRO = 1e3;

    /** Of 64 bytes, the next one second later, for one second. */
    private static final String ONE_PROBE = "PROBE 64 1000000 1";

    private final Contender contender;
    private final Setting setting;
    private final Namespaces hosts;
    private final Cluster cluster;
    private final List<List<Long>> pids = new ArrayList<>();
    private CorosyncTokens tokensBefore;
    private int runs;

    /** Starts it and waits until all nodes are in one group. */
    RingUnderTest(
            final Contender contender, final Setting setting, final RingOptions options, final Contender.Lines lines)
            throws InterruptedException {
        this(
                contender,
                setting,
                options,
                lines,
                new Namespaces("compare-" + contender.label(), setting.nodes(), setting.mtuBytes()));
    }

    /** The same on these hosts, which it takes over. */
    RingUnderTest(
            final Contender contender,
            final Setting setting,
            final RingOptions options,
            final Contender.Lines lines,
            final Namespaces hosts)
            throws InterruptedException {
        this(contender, setting, hosts, contender.cluster(hosts, setting, options, lines));
    }

    /** The same with this cluster, of which no node is started. */
    RingUnderTest(final Contender contender, final Setting setting, final Namespaces hosts, final Cluster cluster)
            throws InterruptedException {
        this.contender = contender;
        this.setting = setting;
        this.hosts = hosts;
        this.cluster = cluster;
        try {
            for (final int node : Cluster.nodes(setting.nodes())) {
                final NodeProcess started = cluster.startNode(node);
                if (node == 1 && !contender.isTotemic() && contender.isJvm()) {
                    // The first member of JGroups is the coordinator.
                    started.await("GROUP", 0);
                }
            }
            cluster.awaitGroup();
            for (final NodeProcess member : members()) {
                // The client of Corosync reports its own last, when it has joined.
                member.await("PID", cluster instanceof CorosyncNodes ? 1 : 0);
                pids.add(member.reported("PID").stream()
                        .map(line -> line.number(0))
                        .toList());
            }
        } catch (final ScenarioFailure | InterruptedException failure) {
            close();
            throw failure;
        }
    }

    Contender contender() {
        return contender;
    }

    /** The process ids of the nodes, without those of their C clients. */
    List<Long> daemons() {
        return pids.stream().map(all -> all.get(0)).toList();
    }

    Namespaces hosts() {
        return hosts;
    }

    Setting setting() {
        return setting;
    }

    /** Its members, node 1 first. */
    List<NodeProcess> members() {
        return List.copyOf(cluster.processes());
    }

    /** Configurations that its nodes have installed, all together. */
    long formations() {
        return cluster.formations();
    }

    /** Waits until the group is whole, if it is not, and has all members forget what was before. */
    void beginRun() throws InterruptedException {
        cluster.awaitGroup();
        members().forEach(NodeProcess::forget);
        runs++;
        askAll(members(), "RUN " + runs, "RUNNING");
    }

    /**
     * Waits until each member has received a message of its own. The measurement of another ring may have kept the
     * processes of this one from the cores for longer than its token timeout: it is formed again then, and no run must
     * begin before it is.
     */
    void settle() throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        boolean isDelivering = false;
        while (!isDelivering) {
            ScenarioFailure.unless(
                    System.nanoTime() - endNs < 0, contender.label() + ": no delivery within " + LIMIT_S + " s");
            beginRun();
            isDelivering = probe(members(), ONE_PROBE, Histograms.create(), Histograms.create()) == 0;
            stop(members());
        }
    }

    /** Has these members probe; adds latencies in ns to both histograms, and returns how many probes were lost. */
    long probe(final List<NodeProcess> probers, final String command, final Histogram fromSent, final Histogram fromDue)
            throws InterruptedException {
        long lost = 0;
        for (final Line probed : askAll(probers, command, "PROBED")) {
            lost += probed.number(0);
            Histograms.add(fromSent, probed.text(1));
            Histograms.add(fromDue, probed.text(2));
        }
        return lost;
    }

    /** How far all of them are, node 1 first. */
    List<Counted> count() throws InterruptedException {
        return askAll(members(), "COUNT", "COUNTED").stream()
                .map(line -> new Counted(line.number(0), line.number(1), line.text(2), line.number(3)))
                .toList();
    }

    /** Stops these senders; returns how many messages they sent together in this run. */
    long stop(final List<NodeProcess> senders) throws InterruptedException {
        return askAll(senders, "STOP", "SENT").stream()
                .mapToLong(line -> line.number(0))
                .sum();
    }

    private static List<Line> askAll(final List<NodeProcess> asked, final String question, final String word)
            throws InterruptedException {
        final Map<NodeProcess, Integer> before = new LinkedHashMap<>();
        asked.forEach(member -> before.put(member, member.count(word)));
        asked.forEach(member -> member.send(question));
        final List<Line> answers = new ArrayList<>();
        for (final NodeProcess member : asked) {
            answers.add(member.await(word, before.get(member)));
        }
        return answers;
    }

    /** Watches the token at node 1 from now on, where the system can be asked. */
    void beginRotation() throws InterruptedException {
        if (contender.isTotemic()) {
            members().get(0).send("BEGIN");
        } else if (contender.isCorosync()) {
            tokensBefore = CorosyncTokens.read(firstDaemon());
        }
    }

    /** What was seen of the token since {@link #beginRotation}; null if the system cannot be asked. */
    RunResult.Rotation endRotation() throws InterruptedException {
        if (contender.isCorosync()) {
            return CorosyncTokens.read(firstDaemon()).since(tokensBefore);
        }
        if (!contender.isTotemic()) {
            return null;
        }
        final Histogram rotation = Histograms.create();
        Histograms.add(rotation, members().get(0).ask("END", "ROTATION").text(0));
        return new RunResult.Rotation(
                rotation.getTotalCount(),
                rotation.getMean() / NANOS_PER_MICRO,
                Histograms.micros(rotation, 50),
                Histograms.micros(rotation, 99));
    }

    /** The process id of the first daemon, which a member has forgotten by now. */
    private long firstDaemon() {
        return pids.get(0).get(0);
    }

    /** What members have reported of the group, or of refused messages, since the run began; empty if nothing. */
    String disturbances() {
        final List<String> reported = new ArrayList<>();
        for (final NodeProcess member : members()) {
            Stream.of("GROUP", "REFUSED")
                    .flatMap(word -> member.reported(word).stream())
                    .limit(MOST_SHOWN)
                    .forEach(line -> reported.add("node " + member.node() + " " + line.word() + " " + line.fields()));
        }
        return String.join(", ", reported);
    }

    /**
     * Processor time of each node since its start, node 1 first: of its daemon and its client.
     *
     * @throws ScenarioFailure if one of them has ended
     */
    List<List<ProcessFigures>> processorTimes() {
        try {
            return pids.stream()
                    .map(all -> all.stream().map(ProcessFigures::of).toList())
                    .toList();
        } catch (final UncheckedIOException gone) {
            throw new ScenarioFailure(contender.label() + ": a process has ended", gone);
        }
    }

    /** Percent of one core that each node took since {@code before}. */
    List<Double> cpuPercentSince(final List<List<ProcessFigures>> before) {
        final List<List<ProcessFigures>> now = processorTimes();
        final List<Double> percents = new ArrayList<>();
        for (int node = 0; node < now.size(); node++) {
            double sum = 0;
            for (int process = 0; process < now.get(node).size(); process++) {
                sum += now.get(node)
                        .get(process)
                        .cpuPercentSince(before.get(node).get(process));
            }
            percents.add(Math.round(sum * 10) / 10.0);
        }
        return percents;
    }

    @Override
    public void close() {
        cluster.close();
        hosts.close();
    }
}
