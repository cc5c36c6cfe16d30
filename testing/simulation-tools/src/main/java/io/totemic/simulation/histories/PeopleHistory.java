/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * {@link Tenants} under an {@link Operator}, while machines and links fail as in one of the fault profiles.
 *
 * <p>Rest: in the end each node of the file serves map and lock, and the operator has run no command that a node had
 * not named.
 */
final class PeopleHistory implements History {
    private static final Duration FIRST = Duration.ofSeconds(2);
    private static final Duration FAULTS = Duration.ofSeconds(25);
    private static final Duration LAST = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final int INTERVAL_MAX_MS = 1_500;

    private final SimulatedCluster cluster;
    private final OtherClusters others;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final ArrayDeque<Step> faults = new ArrayDeque<>();
    private Tenants tenants;
    private Operator operator;
    private Variation variation;
    private NodeSet keepers = NodeSet.EMPTY;

    /** For this cluster, in which all nodes are down. */
    PeopleHistory(final SimulatedCluster cluster, final OtherClusters others) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        this.others = others;
    }

    /** Lets one host run a keeper in place of the application. Returns this object. */
    PeopleHistory withKeeper() {
        // A cluster may begin with host 1 alone, and the operator adds no node before there is a map.
        keepers = SimulatedCluster.nodes(2 + Math.floorMod(cluster.seed(), 2));
        return this;
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        tenants = new Tenants(cluster, "own", variation);
        tenants.keepOn(keepers);
        operator = new Operator(
                cluster, tenants, others, variation, what -> counts.merge(what, 1L, Long::sum), this::runFor);
        final SideFaults side = new SideFaults(cluster, variation);
        operator.nodes().forEach(operator::start);
        cluster.runFor(FIRST);
        if (cluster.random().nextBoolean()) {
            // The list is fixed, so that the seeds of tests stay the same runs when a profile is added.
            final List<FaultProfile> profiles =
                    FaultProfile.ALL.subList(0, FaultProfile.ALL.indexOf(FaultProfile.OVERLAPS));
            final FaultProfile profile = profiles.get(cluster.random().nextInt(profiles.size()));
            final Scenario scenario =
                    profile.scenario(cluster.seed(), cluster.all().size(), FAULTS.toNanos());
            cluster.degrade(cluster.all(), cluster.all(), scenario.network());
            scenario.schedule().steps().stream()
                    .filter(step -> isOfMachines(step.action()))
                    .forEach(faults::add);
        }
        while (cluster.now().compareTo(FIRST.plus(FAULTS)) < 0
                && tenants.mistakes().isEmpty()) {
            side.step();
            operator.act();
            runFor(Duration.ofMillis(1L + cluster.random().nextInt(INTERVAL_MAX_MS)));
        }
        checkRest();
        // Fewer than half of the nodes may lack their state.
        if (tenants.mistakes().isEmpty()
                && operator.nodes().size() > 2
                && cluster.random().nextInt(4) == 0) {
            operator.cloneStaleHost();
            checkRest();
        }
        counts.put("confirmed keys", tenants.keys());
        counts.put("grants", tenants.grants());
        return tenants.mistakes();
    }

    /** Files, votes and disks are the operator's here, and the work is that of the tenants. */
    private static boolean isOfMachines(final Action action) {
        return !(action.isWork()
                || action.isOfFiles()
                || action.isOfKeys()
                || action.isOfVotes()
                || action instanceof Action.LoseDisk
                || action instanceof Action.StoreRing
                || action instanceof Action.Build);
    }

    private void runFor(final Duration duration) {
        final Duration end = cluster.now().plus(duration);
        while (!faults.isEmpty() && FIRST.plusNanos(faults.peek().atNs()).compareTo(end) <= 0) {
            final Step step = faults.remove();
            cluster.runFor(FIRST.plusNanos(step.atNs()).minus(cluster.now()));
            if (step.action() instanceof Action.Pause
                    || step.action() instanceof Action.Slow
                    || step.action() instanceof Action.JumpClock) {
                tenants.expectPauses();
            }
            if (step.action() instanceof Action.Start start) {
                operator.start(start.node().value());
            } else {
                cluster.act(step.action());
            }
            counts.merge("faults of machines", 1L, Long::sum);
        }
        cluster.runFor(end.minus(cluster.now()));
    }

    private void checkRest() {
        final Duration healed = cluster.heal().now();
        final long keys = tenants.keys();
        final long grants = tenants.grants();
        final BooleanSupplier serves = () -> operator.isContent()
                && ((tenants.keys() > keys && tenants.grants() > grants) || hasOnlyKeepers())
                && operator.nodes().stream()
                        .allMatch(node -> tenants.hasReadSince(node, healed)
                                && tenants.complaintsOf(node).isEmpty());
        while (!serves.getAsBoolean()
                && cluster.now().compareTo(healed.plus(LAST)) < 0
                && tenants.mistakes().isEmpty()) {
            operator.tidyUp();
            cluster.runFor(LOOK);
        }
        tenants.check(
                serves.getAsBoolean(),
                () -> operator.nodes().stream()
                        .map(node -> "\n  " + cluster.view(node) + " " + tenants.complaintsOf(node))
                        .collect(Collectors.joining("", "Rest: the cluster does not serve:", "")));
        keepers.and(cluster.up()).forEach(keeper -> tenants.checkKept(keeper, keys));
    }

    /** The operator may remove all hosts that write. */
    private boolean hasOnlyKeepers() {
        return operator.nodes().stream().map(NodeId::of).allMatch(keepers::contains);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }
}
