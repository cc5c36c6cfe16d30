/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.harness.BenchProgram;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** The processes of one system, each with a replica of the map and with {@link MapClients}. */
final class MapCluster extends Cluster {

    /** The same for both systems, which are libraries in the JVM of an application. */
    private static final List<String> JVM_FLAGS = List.of(
            "-Xms512m",
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-Djava.net.preferIPv4Stack=true",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");

    private static final long LIMIT_S = 120;
    private static final double NANOS_PER_SECOND = 1e9;

    /** What the clients of all nodes achieved; latencies in ns. */
    record Measured(double perSecond, Histogram latencies) {}

    private final Hosts hosts;
    private final int size;
    private final String system;
    private final List<String> arguments;
    private IntFunction<List<String>> launcher = node -> List.of();
    private List<String> furtherFlags = List.of();
    private String classPath = System.getProperty("java.class.path");
    private long calls;
    private long wrong;

    /** Of {@code totemic} or {@code raft}, with further {@link MemberOptions}. */
    MapCluster(
            final Hosts hosts,
            final int size,
            final String system,
            final List<String> arguments,
            final boolean isKept) {
        super(isKept, LIMIT_S);
        this.hosts = hosts;
        this.size = size;
        this.system = system;
        this.arguments = arguments;
    }

    /** Starts the JVM of each node through this command, and with further flags. */
    void launchBy(final IntFunction<List<String>> command, final List<String> flags) {
        launcher = command;
        furtherFlags = flags;
    }

    /** With the nodes of the build in that directory. */
    MapCluster ofBuild(final Path home) {
        classPath = Stream.of(
                        "daemon/target/totemic.jar",
                        "testing/simulation-commands/target/lib/*",
                        "testing/benchmarks/target/*",
                        "testing/benchmarks/target/lib/*")
                .map(jars -> home + File.separator + jars)
                .collect(Collectors.joining(File.pathSeparator));
        return this;
    }

    String system() {
        return system;
    }

    @Override
    public NodeProcess startNode(final int node) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.add(Commands.OWN_SCHEDULING_GROUP);
        command.addAll(launcher.apply(node));
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(JVM_FLAGS);
        command.addAll(furtherFlags);
        command.addAll(List.of("-cp", classPath, BenchProgram.MAIN_CLASS));
        command.addAll(List.of("compare-maps-" + system, "--node-id=" + node, "--directory=" + directory()));
        command.add("--addresses=" + nodes(size).stream().map(hosts::address).collect(Collectors.joining(",")));
        command.addAll(arguments);
        return start(node, command);
    }

    /** Starts all nodes, and waits until they serve. */
    void form() throws InterruptedException {
        // Members of JGroups that start at once may form two clusters, which merge only after half a minute.
        startNode(1).await("STARTED", 0, LIMIT_S);
        nodes(size).stream().skip(1).forEach(this::startNode);
        for (final NodeProcess member : processes()) {
            member.await("READY", 0, LIMIT_S);
        }
        awaitService();
    }

    /** Kills the last node, starts it again, and waits until it serves. The other nodes write meanwhile. */
    void restartLast(final Load load) throws InterruptedException {
        kill(size);
        measure(load, TimeUnit.SECONDS.toMillis(1));
        startNode(size).await("READY", 0, LIMIT_S);
        awaitService();
    }

    /** Waits until each node has confirmed a write. */
    void awaitService() throws InterruptedException {
        for (final NodeProcess member : processes()) {
            member.ask("AWAIT", "SERVING");
        }
    }

    /** Has the clients call for so long. After writes, each node reads every key. */
    Measured measure(final Load load, final long durationMs) throws InterruptedException {
        final int leader = leader();
        for (final NodeProcess member : processes()) {
            member.forget();
            member.send("RUN " + load.workload() + " " + durationMs + " " + load.clients()
                    + load.clientsOn(member.node(), leader, size).stream()
                            .map(client -> " " + client)
                            .collect(Collectors.joining()));
        }
        final Histogram latencies = Histograms.create();
        long tookNs = 0;
        for (final NodeProcess member : processes()) {
            final NodeProcess.Line ran = member.await("RAN", 0, LIMIT_S + TimeUnit.MILLISECONDS.toSeconds(durationMs));
            wrong += ran.number(0);
            tookNs = Math.max(tookNs, ran.number(1));
            Histograms.add(latencies, ran.text(2));
        }
        calls += latencies.getTotalCount();
        if (load.workload() == Workload.WRITE || load.workload() == Workload.MIXED) {
            for (final NodeProcess member : processes()) {
                wrong += member.ask("VERIFY", "VERIFIED").number(0);
            }
        }
        return new Measured(latencies.getTotalCount() * NANOS_PER_SECOND / tookNs, latencies);
    }

    private int leader() throws InterruptedException {
        for (final NodeProcess member : processes()) {
            if (Boolean.parseBoolean(member.ask("ROLE", "LEADS").text(0))) {
                return member.node();
            }
        }
        throw new ScenarioFailure(system + " has no leader");
    }

    /** Claims that all answers so far were right. */
    void claimLinearizable(final Report report) {
        report.claim(calls > 0 && wrong == 0, "%s: %,d calls, %d values stale, lost or damaged", system, calls, wrong);
    }
}
