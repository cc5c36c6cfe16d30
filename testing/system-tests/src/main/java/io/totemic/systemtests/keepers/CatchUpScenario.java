/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.keepers;

import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.CProgram;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A node with a new disk receives a large map over a slow path, while another node restarts and a third one writes. */
@Command(
        name = "catch-up",
        description = "Times the transfer of 64 MiB to a replaced node, beside another build; needs root.")
public final class CatchUpScenario extends Scenario {

    private static final long LIMIT_S = 300;
    private static final int WARM_UP_S = 30;
    private static final long RESTART_AFTER_MS = 1_000;
    private static final int WRITER = 1;
    private static final double NANOS_PER_SECOND = 1e9;

    @Option(
            names = "--beside",
            paramLabel = "TREE",
            description = "A built tree to compare with; see .ci/build-release.")
    private Path other;

    @Option(
            names = "--round-trip-ms",
            defaultValue = "10",
            description = "Between any two hosts; by default ${DEFAULT-VALUE}.")
    private int roundTripMs;

    @Option(names = "--nodes", defaultValue = "5", description = "By default ${DEFAULT-VALUE}.")
    private int size;

    @Option(names = "--turns", defaultValue = "3", description = "For each build; by default ${DEFAULT-VALUE}.")
    private int turns;

    private final class Site extends Cluster {
        private final Namespaces hosts;
        private final String classPath;

        private Site(final Namespaces hosts, final Path home) {
            super(false, LIMIT_S);
            this.hosts = hosts;
            classPath = home + "/daemon/target/lib/*:"
                    + CatchUpMember.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .getPath();
        }

        @Override
        public NodeProcess startNode(final int node) {
            final List<String> command = new ArrayList<>(hosts.in(node));
            command.addAll(List.of(
                    System.getProperty("java.home") + "/bin/java",
                    "-Xmx1g",
                    "-XX:+UseSerialGC",
                    "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                    "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                    "-cp",
                    classPath,
                    CatchUpMember.class.getName(),
                    hosts.address(node),
                    stateDirectory(node).toString(),
                    nodes(size).stream().map(hosts::address).collect(Collectors.joining(","))));
            return start(node, command);
        }
    }

    @Override
    protected String title() {
        return "A replaced node receives a map of 64 MiB";
    }

    @Override
    protected void run() throws IOException, InterruptedException {
        Namespaces.requirePossible();
        final double ownS = measure("this build", Build.currentHome());
        if (other != null) {
            report().figure(
                            "this build is %.1f times as fast",
                            measure("the other build", other.toAbsolutePath()) / ownS);
        }
    }

    /** Returns the median, in seconds. */
    private double measure(final String name, final Path home) throws IOException, InterruptedException {
        try (Namespaces hosts = new Namespaces("totemic-catch-up", size);
                Site site = new Site(hosts, home)) {
            Cluster.nodes(size).forEach(site::startNode);
            for (final NodeProcess member : site.processes()) {
                member.await("SERVING", 0, LIMIT_S);
            }
            site.process(WRITER).send("FILL");
            site.process(WRITER).await("FILLED", 0, LIMIT_S);
            final Path program = CProgram.compile(Namespaces.class, "delay-switch", site.directory());
            hosts.replaceSwitch(List.of(program.toString(), String.valueOf(500 * roundTripMs)), site.directory());
            site.process(WRITER).send("WRITE");
            final double[] seconds = new double[turns];
            for (int turn = 0; turn < turns; turn++) {
                seconds[turn] = replaceLast(name, site);
            }
            Arrays.sort(seconds);
            return seconds[turns / 2];
        }
    }

    private double replaceLast(final String name, final Site site) throws InterruptedException {
        awaitIdleCompilers(site);
        site.kill(size);
        Cluster.delete(site.stateDirectory(size));
        final NodeProcess replaced = site.startNode(size);
        final long joinedNs = replaced.await("JOINED", 0, LIMIT_S).atNs();
        site.process(WRITER).forget();
        Thread.sleep(RESTART_AFTER_MS);
        site.kill(size - 1);
        site.startNode(size - 1);
        final long servingNs = replaced.await("SERVING", 0, LIMIT_S).atNs();
        final List<NodeProcess.Line> writes = site.process(WRITER).reported("WROTE");
        long lastNs = joinedNs;
        long pauseNs = 0;
        for (final NodeProcess.Line write : writes) {
            pauseNs = Math.max(pauseNs, write.atNs() - lastNs);
            lastNs = write.atNs();
        }
        final double seconds = (servingNs - joinedNs) / NANOS_PER_SECOND;
        report().figure(
                        "%s: it serves after %.1f s; meanwhile %.0f writes/s, with a longest pause of %.2f s",
                        name,
                        seconds,
                        writes.size() / seconds,
                        Math.max(pauseNs, servingNs - lastNs) / NANOS_PER_SECOND);
        final long intact = replaced.ask("COUNT", "COUNTED").number(0);
        final int failed = site.process(WRITER).count("FAILED");
        report().claim(
                        intact == CatchUpMember.VALUES && failed == 0,
                        "%s: it has %d of %d values, and %d writes have failed",
                        name,
                        intact,
                        CatchUpMember.VALUES,
                        failed);
        site.process(size - 1).await("SERVING", 0, LIMIT_S);
        return seconds;
    }

    /** All nodes share this host, so what they still compile would be counted as the time of the transfer. */
    private static void awaitIdleCompilers(final Site site) throws InterruptedException {
        long beforeNs = -1;
        long nowNs = 0;
        for (int second = 0;
                second < WARM_UP_S && (beforeNs < 0 || nowNs - beforeNs > NANOS_PER_SECOND / 4);
                second++) {
            beforeNs = second == 0 ? -1 : nowNs;
            Thread.sleep(TimeUnit.SECONDS.toMillis(1));
            nowNs = site.processes().stream()
                    .mapToLong(member -> ProcessFigures.compilingNs(member.pid()))
                    .sum();
        }
    }
}
