/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.compare.TokenStability;
import io.totemic.benchmarks.harness.Figures;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigException;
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
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How long survivors of a kill take to a new configuration and decision, and which token timeouts are stable here. */
@Command(
        name = "failover",
        description =
                "Kills each node in turn, the representative too, and takes from the survivors' logs when they had a"
                        + " new configuration and a decision; then finds which token timeouts make a ring form again"
                        + " without a cause.")
final class FailoverCommand extends Scenario {

    private static final int LEAST_NODES = 3;
    private static final long CALM_MS = 1_500;

    @Mixin
    private RingOptions options;

    @Mixin
    private AgainstOption against;

    @Option(
            names = "--tokens",
            split = ",",
            defaultValue = "1000,500,300,200",
            description = "Token timeouts in ms; by default ${DEFAULT-VALUE}.")
    private List<Integer> tokens;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "How often each node is killed, with each timeout, 0 for never; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--nodes", defaultValue = "3", description = "At least 3; by default ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--soak",
            defaultValue = "5",
            description = "Seconds that a ring must stay in each phase to count as stable, 0 leaves this out;"
                    + " by default ${DEFAULT-VALUE}.")
    private int soakSeconds;

    @Option(names = "--output", description = "Write the figures to this file, as JSON.")
    private Path output;

    /**
     * One kill. Times are those of the last survivor.
     *
     * @param noticedMs when the first survivor knew
     * @param configurations most that a survivor installed on the way
     */
    private record Failover(
            String system,
            int tokenMs,
            int killed,
            long noticedMs,
            long configurationMs,
            long decisionMs,
            int configurations) {}

    @Override
    protected String title() {
        ScenarioFailure.unless(nodes >= LEAST_NODES, "--nodes must be at least 3: the survivors must be quorate");
        return "Failover: each of " + nodes + " daemons is killed in turn, " + rounds + " rounds";
    }

    @Override
    protected void run() throws Exception {
        final Figures figures = Figures.begin();
        final List<String> systems = new ArrayList<>(List.of(Daemons.TOTEMIC));
        systems.addAll(against.systems());
        final List<Failover> all = new ArrayList<>();
        if (rounds > 0) {
            try (Hosts hosts = Namespaces.orLoopback("totemic-failover", nodes)) {
                for (final int tokenMs : tokens) {
                    for (final String system : systems) {
                        all.addAll(measure(new Daemons(options, hosts), system, tokenMs));
                    }
                }
            }
        }
        final List<TokenStability.Phased> phases = new ArrayList<>();
        if (soakSeconds > 0 && Namespaces.arePossible()) {
            phases.addAll(
                    new TokenStability(soakSeconds, options, report()).run(tokens, systems.subList(1, systems.size())));
        }
        System.out.println("\nms after the kill\n" + table(systems, all));
        figures.write(output, title(), Map.of("failovers", all, "phases", phases));
    }

    private List<Failover> measure(final Daemons daemons, final String system, final int tokenMs)
            throws InterruptedException {
        final List<Failover> measured = new ArrayList<>();
        final boolean isOurs = system.equals(Daemons.TOTEMIC);
        // The survivors must agree at their first attempt. A second one would wait for consensus again.
        final int allowedMs = tokenMs + 2 * consensusMs(daemons, tokenMs);
        try (Cluster cluster = daemons.cluster(system, nodes, tokenMs)) {
            Cluster.nodes(nodes).forEach(cluster::startNode);
            cluster.awaitRing();
            for (int kill = 0; kill < rounds * nodes; kill++) {
                // So that the ring is synchronised, and the JVM that was started has done its work.
                Thread.sleep(CALM_MS);
                final Failover failover = kill(cluster, system, tokenMs, 1 + kill % nodes);
                measured.add(failover);
                report().figure("%s", failover);
                if (isOurs) {
                    report().claim(failover.decisionMs() < allowedMs, "within token + 2 x consensus, %d ms", allowedMs);
                }
                cluster.startNode(failover.killed());
                cluster.awaitRing();
            }
        } catch (final ScenarioFailure failure) {
            // Nothing is claimed of another system.
            report().claim(!isOurs, "%s, token %d ms: %s", system, tokenMs, failure.getMessage());
        }
        return measured;
    }

    private Failover kill(final Cluster cluster, final String system, final int tokenMs, final int victim)
            throws InterruptedException {
        final long killedMs = System.currentTimeMillis();
        cluster.kill(victim);
        final Collection<Change> changes = cluster.awaitChange(cluster.running(), cluster.running(), killedMs);
        report().claim(changes.stream().allMatch(Change::isQuorate), "%s are quorate", cluster.running());
        return new Failover(
                system,
                tokenMs,
                victim,
                changes.stream()
                                .flatMapToLong(change -> change.lostMs().stream())
                                .min()
                                .orElse(killedMs)
                        - killedMs,
                changes.stream().mapToLong(Change::configurationMs).max().orElseThrow() - killedMs,
                changes.stream().mapToLong(Change::decisionMs).max().orElseThrow() - killedMs,
                changes.stream().mapToInt(Change::configurations).max().orElseThrow());
    }

    private int consensusMs(final Daemons daemons, final int tokenMs) {
        try {
            return ClusterConfig.fromText(options.configuration(daemons.hosts(), nodes, List.of("token: " + tokenMs))
                            .toString())
                    .totem()
                    .consensusMs();
        } catch (final ConfigException refused) {
            throw new ScenarioFailure("--tokens has " + tokenMs + ": " + refused.getMessage(), refused);
        }
    }

    private Table table(final List<String> systems, final List<Failover> all) {
        final Table table = new Table().row(List.of("system", "token", "noticed", "configuration", "decision"));
        for (final int tokenMs : tokens) {
            for (final String system : systems) {
                final List<Failover> runs = all.stream()
                        .filter(each ->
                                each.tokenMs() == tokenMs && each.system().equals(system))
                        .toList();
                if (!runs.isEmpty()) {
                    table.row(List.of(
                            system,
                            String.valueOf(tokenMs),
                            Median.of(runs, Failover::noticedMs).toString(),
                            Median.of(runs, Failover::configurationMs).toString(),
                            Median.of(runs, Failover::decisionMs).toString()));
                }
            }
        }
        return table;
    }
}
