/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Site;
import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Side;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three processes of one system, each with an {@link Application} and a network namespace of its own. */
final class Applications extends Cluster implements Entrant {
    static final int NODES = 3;

    private static final int MTU_BYTES = 1500;
    private static final long LIMIT_S = 120;

    /** The result of a turn. */
    record Result(double perSecond, double slowestMs) {}

    /** {@code jars} take the place of the jars of this build, unless there are none. */
    record Setup(String name, Product product, List<Path> jars, List<String> flags, boolean isKept) {}

    private final Setup setup;
    private final Report report;
    private final Map<String, Long> counted = new TreeMap<>();
    private Namespaces hosts;
    private long failed;

    Applications(final Setup setup, final Report report) {
        super(setup.isKept, LIMIT_S);
        this.setup = setup;
        this.report = report;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        hosts = Network.DIRECT.open(setup.name, NODES, MTU_BYTES);
        Site.createKey(directory());
        nodes(NODES).forEach(this::startNode);
        for (final NodeProcess node : processes()) {
            node.await("READY", 0, LIMIT_S);
        }
        process(1).send("PREPARE");
        process(1).await("PREPARED", 0, LIMIT_S);
    }

    @Override
    public NodeProcess startNode(final int node) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(Site.JVM_FLAGS);
        command.addAll(setup.flags);
        command.add("-cp");
        command.add(classPath());
        command.addAll(List.of(
                Application.class.getName(),
                setup.product.name(),
                "" + node,
                directory().toString()));
        nodes(NODES).forEach(each -> command.add(hosts.address(each)));
        return start(node, command);
    }

    /** Beside a baseline, the jars of this build would offer services that do not fit its classes. */
    private String classPath() {
        final Stream<Path> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> setup.jars.isEmpty() || !isOfProduct(entry));
        return Stream.concat(setup.jars.stream(), own)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean isOfProduct(final Path entry) {
        return String.valueOf(entry.getFileName()).matches("totemic(?!-benchmarks|-system-tests).*\\.jar");
    }

    String name() {
        return setup.name;
    }

    List<Long> pids() {
        return processes().stream().map(NodeProcess::pid).toList();
    }

    /** @param isBusy whether the applications together have a computing thread for each core */
    Side<Result> side(final Work work, final boolean isBusy) {
        return new Side<>(setup.name, pids(), seconds -> measure(work, isBusy, seconds));
    }

    private Result measure(final Work work, final boolean isBusy, final double seconds) throws InterruptedException {
        final int computing = isBusy ? Runtime.getRuntime().availableProcessors() : 0;
        for (final NodeProcess node : processes()) {
            node.forget();
            node.send("RUN " + work + " " + (long) (seconds * 1e9) + " " + computing);
        }
        long done = 0;
        long tookNs = 0;
        long slowestNs = 0;
        for (final NodeProcess node : processes()) {
            final NodeProcess.Line ran = node.await("RAN", 0, LIMIT_S);
            done += ran.number(0);
            failed += ran.number(1);
            tookNs = Math.max(tookNs, ran.number(2));
            slowestNs = Math.max(slowestNs, ran.number(3));
        }
        if (work.counter().isPresent()) {
            counted.merge(work.counter().get(), done, Long::sum);
        }
        return new Result(done * 1e9 / tookNs, slowestNs / 1e6);
    }

    /** Claims that no call has failed, and that each count was made once. */
    void check() throws InterruptedException {
        report.claim(failed == 0, "%s: %d calls have failed", setup.name, failed);
        for (final Map.Entry<String, Long> counter : counted.entrySet()) {
            final long stored =
                    process(NODES).ask("GET " + counter.getKey(), "GOT").number(0);
            report.claim(
                    stored == counter.getValue(),
                    "%s: %,d calls have counted to %,d",
                    setup.name,
                    counter.getValue(),
                    stored);
        }
    }

    @Override
    public void stop() {
        close();
        if (hosts != null) {
            hosts.close();
        }
    }
}
