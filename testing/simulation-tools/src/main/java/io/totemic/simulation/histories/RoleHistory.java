/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.keeper.Keeper;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.roles.Roles;
import io.totemic.simulation.histories.RoleHolder.Stage;
import io.totemic.simulation.histories.RoleLog.Phase;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A run of roles in one of the four models. First a node fails and returns, and one drains, while nothing else is
 * wrong. Then all kinds of faults follow, while applications throw, drain, close and open again.
 *
 * <ul>
 *   <li>Exclusion, Fencing: no more nodes have a token than the model allows, and tokens grow.
 *   <li>HandOver: in a planned move the successor is ready before the holder stops, and starts after that.
 *   <li>Balance: a settled ring fills all the room evenly, has its standbys, and then rests.
 *   <li>Stability: neither a failure nor a join moves other roles before the delay. Then they move one at a time.
 *   <li>BackOff: a listener that has thrown loses the role, and does not get it back at once.
 * </ul>
 */
final class RoleHistory implements History {

    private static final Duration SAMPLE = Duration.ofMillis(20);
    private static final Duration STEP = Duration.ofMillis(250);
    private static final Duration TAKEN_OVER = Duration.ofSeconds(9);
    private static final Duration FAULTS = Duration.ofSeconds(25);
    private static final Duration REST = Duration.ofSeconds(3);

    /** Enough for the longest back-off, the delay, and all moves. */
    private static final Duration SETTLED = Duration.ofMinutes(2);

    private static final int SHORT_PAUSE_MAX_MS = 1_000;
    private static final int LONG_PAUSE_MAX_MS = 6_000;

    private final SimulatedCluster cluster;
    private final RoleModel model;
    private final RoleLog log;
    private final SortedMap<NodeId, RoleHolder> holders = new TreeMap<>();
    private final Set<RoleHolder> drained = new HashSet<>();
    private Variation variation;
    private boolean isCareless;

    /** For this cluster, in which all nodes are down. */
    RoleHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        model = RoleModel.drawn(cluster);
        log = new RoleLog(cluster, model);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return log.counts;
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
        log.count("model: " + model.name());
        cluster.openOnEach(node -> model.keepers().contains(node.self()) ? Keeper.start(node) : open(node));
        cluster.every(SAMPLE, log::sample).every(STEP, this::misbehave).start().awaitOneRing();
        final List<Runnable> acts = List.of(() -> {}, this::failAndReturn, this::drain, this::injectFaults);
        for (int act = 0; act < acts.size() && log.mistakes().isEmpty(); act++) {
            acts.get(act).run();
            expectBalance();
            log.begin(Phase.FAULTS);
        }
        return log.mistakes();
    }

    private RoleHolder open(final TotemicNode node) {
        final RoleHolder holder = new RoleHolder(cluster, log, node, model);
        holders.put(node.self(), holder);
        log.add(holder);
        return holder;
    }

    private void reopen(final RoleHolder holder) {
        holder.roles.close();
        open(cluster.totemic(holder.node.value()));
    }

    private void failAndReturn() {
        final RoleHolder victim = any(
                holders.values().stream().filter(holder -> holder.load() > 0).toList());
        final List<RoleHolder> others = holders.values().stream()
                .filter(holder -> !holder.equals(victim))
                .toList();
        switch (cluster.random().nextInt(4)) {
            case 0 -> cluster.kill(victim.node.value());
            case 1 -> cluster.crash(victim.node.value());
            case 2 -> cluster.leave(victim.node.value());
            default -> cluster.partition(cluster.all().minus(victim.node));
        }
        expectKept(others, "has failed");
        final int load =
                others.stream().mapToInt(holder -> holder.tokens().size()).sum();
        // With a limit and several actives, a vacancy may need a move, which waits for the delay.
        log.expect(
                load == model.roomOn(others.size()) || (model.isLimited() && model.actives() > 1),
                "Balance",
                () -> "roles have not been taken over: " + others);
        expectBalance(others);
        cluster.heal().start();
        expectKept(others, "has returned");
        log.begin(Phase.BALANCING);
    }

    private void expectKept(final List<RoleHolder> others, final String event) {
        final List<Map<String, Place>> before =
                others.stream().map(RoleHolder::tokens).toList();
        cluster.runFor(TAKEN_OVER);
        for (int i = 0; i < others.size(); i++) {
            final RoleHolder holder = others.get(i);
            final Map<String, Place> had = before.get(i);
            log.expect(
                    holder.tokens().entrySet().containsAll(had.entrySet()),
                    "Stability",
                    () -> holder + " had " + had + ", and has " + holder.tokens() + " since another node " + event);
        }
    }

    private void drain() {
        final RoleHolder holder = any(List.copyOf(holders.values()));
        log.begin(Phase.CALM);
        cluster.await(holder.roles.drain(), TAKEN_OVER);
        log.expect(holder.load() == 0, "HandOver", () -> holder + " counts as drained");
        cluster.runFor(REST);
        log.begin(Phase.FAULTS);
        reopen(holder);
        holders.get(holder.node).failAt(any(List.of(Stage.STANDBY, Stage.ACTIVE)));
    }

    private void injectFaults() {
        final boolean hasJumps = cluster.random().nextBoolean();
        final CarefulFaults faults = new CarefulFaults(
                        cluster, node -> false, hasJumps ? SHORT_PAUSE_MAX_MS : LONG_PAUSE_MAX_MS)
                .with(variation)
                .aimedAtAgreements();
        if (hasJumps) {
            faults.withClockJumps();
            log.allowClockJumps();
        }
        // Random faults seldom let a holder sleep through a whole takeover.
        cluster.pause(any(List.copyOf(holders.keySet())).value(), TAKEN_OVER).runFor(TAKEN_OVER.plus(REST));
        isCareless = true;
        faults.inject(FAULTS, () -> cluster.runFor(TAKEN_OVER));
        isCareless = false;
        log.counts.putAll(faults.counts());
        cluster.awaitOneRing();
        List.copyOf(holders.values()).stream().filter(drained::contains).forEach(this::reopen);
        holders.values().forEach(RoleHolder::recover);
    }

    private void misbehave() {
        if (!isCareless) {
            return;
        }
        final RoleHolder holder = any(List.copyOf(holders.values()));
        final int lot = cluster.random().nextInt(40);
        if (lot < 3) {
            holder.failAt(any(List.of(Stage.values())));
        } else if (lot == 3 && holder.isAlive()) {
            log.count("faults: drains");
            drained.add(holder);
            holder.roles.drain();
        } else if (lot == 4 && holder.isAlive()) {
            log.count("faults: roles opened again");
            reopen(holder);
        }
    }

    private void expectBalance() {
        expectBalance(List.copyOf(holders.values()));
    }

    private void expectBalance(final List<RoleHolder> present) {
        final Duration end = cluster.now().plus(SETTLED);
        Optional<String> flaw;
        do {
            final long calls = log.calls();
            cluster.runFor(REST);
            flaw = calls == log.calls() ? flawOf(present) : Optional.of("listeners are still called");
        } while (flaw.isPresent() && cluster.now().compareTo(end) < 0);
        flaw.ifPresent(what -> log.expect(
                false,
                "Balance",
                () -> what + ": " + present + ", " + present.get(0).roles.owners()));
    }

    private Optional<String> flawOf(final List<RoleHolder> present) {
        final boolean isComplete = present.size() == holders.size();
        final IntSummaryStatistics regular = present.stream()
                .filter(holder -> !model.spares().contains(holder.node))
                .mapToInt(RoleHolder::load)
                .summaryStatistics();
        if (present.stream().mapToInt(holder -> holder.tokens().size()).sum() != model.roomOn(present.size())) {
            return Optional.of("there is room for other roles");
        }
        if (regular.getCount() > 0 && regular.getMax() - regular.getMin() > 1) {
            return Optional.of("the loads differ");
        }
        if (isComplete && regular.getSum() != model.roomOn((int) regular.getCount())) {
            return Optional.of("a spare is active without need");
        }
        final int standbys = Math.min(model.standbys(), present.size() - 1);
        final Map<String, Roles.Owners> owners = present.get(0).roles.owners();
        return model.workloads().stream()
                .filter(work -> (!model.isLimited()
                                && nodesIn(Stage.STANDBY, work, present).size() != standbys)
                        || !Set.copyOf(owners.get(work).active()).equals(nodesIn(Stage.ACTIVE, work, present))
                        || !Set.copyOf(owners.get(work).standby()).equals(nodesIn(Stage.STANDBY, work, present)))
                .map(work -> work + " has wrong standbys or owners")
                .findFirst();
    }

    private static Set<NodeId> nodesIn(final Stage stage, final String work, final List<RoleHolder> present) {
        return present.stream()
                .filter(holder -> holder.stageOf(work) == stage)
                .map(holder -> holder.node)
                .collect(Collectors.toSet());
    }

    private <T> T any(final List<T> choices) {
        return choices.get(cluster.random().nextInt(choices.size()));
    }
}
