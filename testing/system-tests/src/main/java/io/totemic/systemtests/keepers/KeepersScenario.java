/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.keepers;

import io.totemic.systemtests.harness.Cables;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Two instances of an application and a keeper outlive the loss of any one. */
@Command(name = "keepers", description = "Kills and cuts off two Spring applications and a keeper in turn; needs root.")
public final class KeepersScenario extends Scenario {

    private static final long GAP_MAX_MS = 1_500;
    private static final long OBSERVED_MS = 5_000;
    private static final List<Integer> ALL = Cluster.nodes(KeptSite.KEEPER);

    private interface Step {
        void run() throws InterruptedException;
    }

    @Option(
            names = "--loopback",
            description = "Use 127.0.0.x and iptables instead of namespaces; only in a namespace without a network.")
    private boolean isOnLoopback;

    @Option(names = "--keep", description = "Keep the directory with configuration and logs.")
    private boolean isKept;

    private final Map<String, Long> confirmed = new TreeMap<>();
    private KeptSite site;
    private long writes;
    private long repeatedCounts;

    @Override
    protected String title() {
        return "Two Spring applications with eight writers each, and a keeper";
    }

    @Override
    protected void run() throws IOException, InterruptedException {
        try (Hosts hosts = Cables.hosts("totemic-keepers", ALL.size(), isOnLoopback);
                KeptSite started = new KeptSite(hosts, isKept)) {
            site = started;
            ALL.forEach(site::startNode);
            settle(ALL);
            for (final int node : ALL) {
                observe(node, "is killed", () -> site.kill(node));
                observe(node, "starts again", () -> {
                    site.startNode(node);
                    site.awaitServing(ALL);
                });
                observe(node, "is cut off", () -> site.setCut(node, true));
                observe(node, "is connected again", () -> {
                    site.setCut(node, false);
                    site.awaitServing(ALL);
                });
            }
            claimNothingLostOn(1);
            returnStale();
        }
    }

    private void settle(final List<Integer> nodes) throws InterruptedException {
        site.awaitServing(nodes);
        Thread.sleep(OBSERVED_MS);
        collect();
    }

    /** Claims that the applications on the other nodes go on writing. */
    private void observe(final int node, final String what, final Step step) throws InterruptedException {
        collect();
        final long beganNs = System.nanoTime();
        step.run();
        Thread.sleep(OBSERVED_MS);
        final long endNs = System.nanoTime();
        long gapNs = 0;
        int failed = 0;
        for (final int other : ALL) {
            if (other != node && other != KeptSite.KEEPER) {
                long lastNs = beganNs;
                for (final NodeProcess.Line line : site.process(other).reported("WROTE")) {
                    gapNs = Math.max(gapNs, line.atNs() - lastNs);
                    lastNs = line.atNs();
                }
                gapNs = Math.max(gapNs, endNs - lastNs);
                failed += site.process(other).count("FAILED");
            }
        }
        final long gapMs = TimeUnit.NANOSECONDS.toMillis(gapNs);
        report().claim(
                        gapMs <= GAP_MAX_MS && failed == 0,
                        "%s %s: writes elsewhere pause for %d ms of at most %d, and %d fail",
                        node == KeptSite.KEEPER ? "the keeper" : "application " + node,
                        what,
                        gapMs,
                        GAP_MAX_MS,
                        failed);
    }

    private void returnStale() throws InterruptedException {
        site.kill(2);
        settle(List.of(1, KeptSite.KEEPER));
        final long before = writes;
        site.process(1).await("WROTE", 100);
        site.kill(1);
        collect();
        report().say("application 1 and the keeper confirm %d more writes; it dies, and 2 returns", writes - before);
        site.startNode(2).await("WROTE", 0);
        claimNothingLostOn(2);
    }

    /** A write that is lost makes its writer reach the same count again. */
    private void collect() {
        for (final NodeProcess process : site.lives()) {
            for (final NodeProcess.Line line : process.drain()) {
                if (line.word().equals("WROTE")) {
                    writes++;
                    repeatedCounts += line.number(1) <= confirmed.getOrDefault(line.text(0), 0L) ? 1 : 0;
                    confirmed.merge(line.text(0), line.number(1), Math::max);
                }
            }
        }
    }

    private void claimNothingLostOn(final int node) throws InterruptedException {
        collect();
        long lost = repeatedCounts;
        for (final Map.Entry<String, Long> counter : confirmed.entrySet()) {
            final long read =
                    site.process(node).ask("READ " + counter.getKey(), "COUNT").number(0);
            lost += Math.max(0, counter.getValue() - read);
        }
        report().claim(writes > 0 && lost == 0, "application %d misses %d of %d confirmed writes", node, lost, writes);
    }
}
