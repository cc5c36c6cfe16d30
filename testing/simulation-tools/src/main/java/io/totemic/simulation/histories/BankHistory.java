/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeSet;
import io.totemic.simulation.bank.Bank;
import io.totemic.simulation.bank.Violation;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** A {@link Bank} under the faults of the network and of power, and again after a restore. */
final class BankHistory implements History {
    private static final Duration FAULTS = Duration.ofSeconds(8);
    private static final Duration FAULTS_AFTER_RESTORE = Duration.ofSeconds(4);
    private static final Duration CALM = Duration.ofSeconds(3);
    private static final Duration BEYOND_TIMEOUT = Duration.ofSeconds(35);
    private static final long SLOW_LINK_NS = 20_000_000;
    private static final int PAUSE_MAX_MS = 6_000;

    private final SimulatedCluster cluster;
    private final Bank bank;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    BankHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        bank = new Bank(cluster);
        variation = Variation.plain(cluster.all().size());
    }

    @Override
    public SortedMap<String, Long> counts() {
        return bank.counts();
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        try {
            bank.open(drawKeepers());
            bank.workThrough(() -> {
                disturbNetwork(FAULTS);
                if (Math.floorMod(cluster.seed(), 4) == 2) {
                    outlastCalls();
                }
                disturbPower(FAULTS);
            });
            bank.restoreBackups(() -> {
                if (cluster.random().nextBoolean()) {
                    disturbNetwork(FAULTS_AFTER_RESTORE);
                } else {
                    disturbPower(FAULTS_AFTER_RESTORE);
                }
            });
            return List.of();
        } catch (final Violation violation) {
            return List.of(violation.getMessage());
        }
    }

    private NodeSet drawKeepers() {
        return switch (cluster.random().nextInt(4)) {
            case 0 -> cluster.all();
            case 1 -> KeeperNode.of(cluster);
            default -> NodeSet.EMPTY;
        };
    }

    private void disturbNetwork(final Duration duration) {
        final CarefulFaults faults = new CarefulFaults(cluster, node -> false, PAUSE_MAX_MS)
                .with(variation)
                .aimedAtAgreements();
        faults.inject(duration, () -> cluster.runFor(CALM));
        faults.counts().forEach((kind, count) -> counts().merge(kind, count, Long::sum));
    }

    /** The other faults end before a call times out. On slow links, this one begins while writes are under way. */
    private void outlastCalls() {
        bank.count("faults: longer than a call");
        cluster.awaitOneRing()
                .degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(SLOW_LINK_NS, 0))
                .runFor(CALM)
                .partition(cluster.all().asList().stream().map(NodeSet::of).toArray(NodeSet[]::new))
                .runFor(BEYOND_TIMEOUT)
                .heal()
                .awaitOneRing();
    }

    /** A coordinator keeps its replicas as long as its node runs, so nobody obeys the orders to stop them. */
    private void disturbPower(final Duration duration) {
        new DurableFaults(cluster, (node, order) -> {}, bank::count, () -> true)
                .inject(duration, new SideFaults(cluster, variation));
    }
}
