/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.harness.Figures;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.RingLog.Change;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How long rings take to form: from a cold start, when a node comes back, and when two halves meet again. */
@Command(
        name = "formation",
        description =
                "Starts daemons all at once, one alone, and one again; cuts a ring into halves and heals it. Times are"
                        + " those of the daemons' logs, from before the first process was started.")
final class FormationCommand extends Scenario {

    private static final long CALM_MS = 1_500;
    private static final int TOKEN_MS = 1_000;

    @Mixin
    private RingOptions options;

    @Mixin
    private AgainstOption against;

    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "3,8",
            description = "Daemons of a cold start; by default ${DEFAULT-VALUE}.")
    private List<Integer> nodes;

    @Option(names = "--rounds", defaultValue = "3", description = "Of each; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--output", description = "Write the figures to this file, as JSON.")
    private Path output;

    private final Map<String, List<Long>> tookMs = new LinkedHashMap<>();

    @Override
    protected String title() {
        return "Formation of rings, token " + TOKEN_MS + " ms, " + rounds + " rounds";
    }

    @Override
    protected void run() throws Exception {
        final Figures figures = Figures.begin();
        final List<String> systems = new ArrayList<>(List.of(Daemons.TOTEMIC));
        systems.addAll(against.systems());
        try (Hosts hosts = Namespaces.orLoopback("totemic-form", Math.max(4, Collections.max(nodes)))) {
            final Daemons daemons = new Daemons(options, hosts);
            for (int round = 1; round <= rounds; round++) {
                for (final int count : nodes) {
                    for (final String system : systems) {
                        startAtOnce(daemons, system, count);
                    }
                }
                startOneAndAgain(daemons, 1 + round % 3);
                if (hosts instanceof Namespaces namespaces) {
                    meetAgain(daemons, namespaces);
                }
            }
        }
        final Table table = new Table().row(List.of("case", "ms"));
        tookMs.forEach((what, all) ->
                table.row(List.of(what, Median.of(all, each -> each).toString())));
        System.out.println("\n" + table);
        figures.write(output, title(), Map.of("formationsMs", tookMs));
    }

    private void startAtOnce(final Daemons daemons, final String system, final int count) throws InterruptedException {
        final String what = system + ", " + count + " nodes at once";
        try (Cluster cluster = daemons.cluster(system, count, TOKEN_MS)) {
            final long sinceMs = System.currentTimeMillis();
            Cluster.nodes(count).forEach(cluster::startNode);
            record(what, cluster, sinceMs);
        } catch (final ScenarioFailure failure) {
            // Nothing is claimed of another system.
            report().claim(!system.equals(Daemons.TOTEMIC), "%s: %s", what, failure.getMessage());
        }
    }

    private void startOneAndAgain(final Daemons daemons, final int victim) throws InterruptedException {
        try (Cluster cluster = daemons.cluster(Daemons.TOTEMIC, 3, TOKEN_MS)) {
            final long sinceMs = System.currentTimeMillis();
            cluster.startNode(1);
            final long singleMs = cluster.awaitLog(List.of(1), "a configuration", log -> log.firstFormedMs(sinceMs))
                            .get(1)
                    - sinceMs;
            tookMs.computeIfAbsent("one node alone", each -> new ArrayList<>()).add(singleMs);
            report().figure("a single node was OPERATIONAL after %d ms", singleMs);
            cluster.startNode(2);
            cluster.startNode(3);
            cluster.awaitRing();
            Thread.sleep(CALM_MS);
            cluster.kill(victim);
            cluster.awaitRing();
            Thread.sleep(CALM_MS);
            final long againMs = System.currentTimeMillis();
            cluster.startNode(victim);
            record("one of three again", cluster, againMs);
        }
    }

    private void meetAgain(final Daemons daemons, final Namespaces hosts) throws InterruptedException {
        try (Cluster cluster = daemons.cluster(Daemons.TOTEMIC, 4, TOKEN_MS)) {
            Cluster.nodes(4).forEach(cluster::startNode);
            cluster.awaitRing();
            Thread.sleep(CALM_MS);
            hosts.cutOff(List.of(3, 4));
            cluster.awaitRing(List.of(1, 2));
            cluster.awaitRing(List.of(3, 4));
            Thread.sleep(CALM_MS);
            final long healedMs = System.currentTimeMillis();
            hosts.heal();
            record("two halves of four meet", cluster, healedMs);
        } finally {
            hosts.heal();
        }
    }

    /** Waits until all running nodes have decided on a ring of them all, and takes the time of the last. */
    private void record(final String what, final Cluster cluster, final long sinceMs) throws InterruptedException {
        final Collection<Change> changes = cluster.awaitChange(cluster.running(), cluster.running(), sinceMs);
        final long ms = changes.stream().mapToLong(Change::decisionMs).max().orElseThrow() - sinceMs;
        tookMs.computeIfAbsent(what, each -> new ArrayList<>()).add(ms);
        report().claim(changes.stream().allMatch(Change::isQuorate), "%s: quorate after %d ms", what, ms);
    }
}
