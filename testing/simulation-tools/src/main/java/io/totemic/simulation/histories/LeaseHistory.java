/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockTable;
import io.totemic.lock.engine.LockType;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A run that tries to get two leases: the nodes differ in timers and clocks, and are cut off, paused, reconfigured, and
 * restarted in no time. The checker {@code LeaseExclusion} judges the leases. Besides, a lock must not be granted while
 * its last holder, who is slow to stop, still acts.
 */
final class LeaseHistory implements History {

    private static final List<Integer> TOKENS_MS = List.of(400, 1000, 2500);
    private static final List<Integer> SILENCES_MS = List.of(250, 400);

    /** Then the slowest clock has nine tenths of the rate of the fastest. */
    private static final int DRIFT_PER_MILLE = 111;

    /** Within the shortest margin. */
    private static final Duration STOPPING = Duration.ofMillis(200);

    private static final int FAULTS = 6;
    private static final int WAIT_MAX_MS = 3000;
    private static final Duration LAST = Duration.ofSeconds(90);

    private enum Fault {
        CUT_OFF,
        BROKEN_LINK,
        DEAF,
        LATE_ECHOES,
        PAUSE,
        FREEZE_ALL,
        RESTART,
        KILL,
        CHANGE_OF_SIDES,
        RELOAD
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final boolean hasDrift;
    private final boolean haveSameTimers;
    private final boolean hasSilence;
    private final int commonTokenMs;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private final TreeSet<NodeId> holders = new TreeSet<>();
    private final TreeMap<NodeId, Duration> actingUntil = new TreeMap<>();
    private final TreeMap<NodeId, Duration> pausedUntil = new TreeMap<>();
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    LeaseHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        random = cluster.random();
        hasDrift = random.nextInt(4) > 0;
        haveSameTimers = !hasDrift || random.nextInt(3) == 0;
        hasSilence = random.nextInt(3) > 0;
        commonTokenMs = any(TOKENS_MS);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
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
        count(
                !hasDrift
                        ? "runs without drift"
                        : haveSameTimers ? "runs with drift" : "runs with drift and differing timers");
        for (final NodeId node : cluster.all()) {
            cluster.host(node.value()).drift(!hasDrift || random.nextBoolean() ? 0 : DRIFT_PER_MILLE);
            prepare(node);
        }
        cluster.spawnOnEach("holder", this::holder);
        cluster.start().runUntil("the lock is held", () -> !holders.isEmpty(), LAST);
        final SideFaults side = new SideFaults(cluster, variation);
        for (int i = 0; i < FAULTS; i++) {
            side.step();
            final Fault fault = any(List.of(Fault.values()));
            count("faults: " + fault.name().toLowerCase(Locale.ROOT).replace('_', ' '));
            inject(
                    fault,
                    holders.isEmpty() || random.nextBoolean()
                            ? any(cluster.all().asList())
                            : holders.first());
            cluster.runFor(aWhile());
            if (random.nextInt(3) > 0) {
                cluster.heal().start().runFor(aWhile());
            }
        }
        cluster.heal().start().awaitOneRing(LAST).runUntil("the lock is held", () -> holders.size() == 1, LAST);
        // The timers are not those by which the checkers of liveness would measure.
        cluster.heal();
        return mistakes;
    }

    private void inject(final Fault fault, final NodeId node) {
        final NodeSet victim = NodeSet.of(node);
        final NodeSet others = cluster.all().minus(node);
        switch (fault) {
            case CUT_OFF -> cluster.partition(others);
            case BROKEN_LINK -> cluster.cut(victim, NodeSet.of(any(cluster.all().asList())));
            case DEAF -> cluster.cut(others, victim);
            case LATE_ECHOES ->
                cluster.degrade(others, victim, LinkConditions.CALM.delaying(aWhile().toNanos() / 4, 0))
                        .runFor(aWhile())
                        .cut(victim, others);
            case PAUSE -> pause(victim);
            case FREEZE_ALL -> pause(cluster.all());
            case RESTART -> crash(node).start(node.value());
            case KILL -> crash(node).kill(node.value());
            case CHANGE_OF_SIDES -> changeSides(node);
            case RELOAD ->
                cluster.up().and(random.nextBoolean() ? victim : others).forEach(this::reload);
        }
    }

    /** The nodes on whose promises {@code node} relies restart, and join those that it has lost. */
    private void changeSides(final NodeId node) {
        final NodeSet others = cluster.all().minus(node);
        final NodeSet partners =
                NodeSet.copyOf(others.asList().subList(0, cluster.all().size() / 2));
        cluster.heal()
                .start()
                .partition(partners.plus(node), others.minus(partners))
                .runFor(aWhile().multipliedBy(3));
        partners.forEach(this::crash);
        cluster.partition(others).start();
    }

    private void pause(final NodeSet nodes) {
        final Duration length = aWhile();
        for (final NodeId node : nodes) {
            cluster.pause(node.value(), length);
            pausedUntil.merge(node, cluster.now().plus(length), (a, b) -> a.compareTo(b) > 0 ? a : b);
        }
    }

    private SimulatedCluster crash(final NodeId node) {
        cluster.crash(node.value());
        holders.remove(node);
        actingUntil.remove(node);
        prepare(node);
        return cluster;
    }

    private void reload(final NodeId node) {
        prepare(node);
        NodeServices.of(cluster.totemic(node.value()))
                .reconfigure(cluster.host(node.value()).config());
    }

    /** Draws the file of a node, and the build of its next start. */
    private void prepare(final NodeId node) {
        final TreeMap<String, String> keys = new TreeMap<>(variation.keys());
        keys.put("token", Integer.toString(haveSameTimers ? commonTokenMs : any(TOKENS_MS)));
        if (!haveSameTimers) {
            // Otherwise one node would hold the token for longer than another waits for it.
            keys.putAll(Map.of("hold", "70", "token_retransmit", "95"));
        }
        if (hasSilence && random.nextInt(12) > 0) {
            keys.put(Scenario.SILENCE, any(SILENCES_MS).toString());
        }
        cluster.host(node.value())
                .edit(ClusterSettings.withShortTimeouts(cluster.all().size(), keys)
                        .cluster());
    }

    private Behavior<LockTable.Event> holder(final TotemicNode node) {
        return Behaviors.setup(context -> {
            final ActorRef<LockTable.Command> lock =
                    context.spawn(LockType.tableOfSingleton(node, "it", Optional.empty()), "lock");
            lock.tell(new LockTable.Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, context.getSelf()));
            return Behaviors.receiveMessage(event -> {
                if (event instanceof LockTable.Granted) {
                    onGranted(node.self());
                } else if (!(event instanceof LockTable.Wanted) && holders.remove(node.self())) {
                    actingUntil.put(node.self(), cluster.now().plus(STOPPING));
                }
                if (event instanceof LockTable.Lost) {
                    lock.tell(new LockTable.Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, context.getSelf()));
                }
                return Behaviors.same();
            });
        });
    }

    private void onGranted(final NodeId node) {
        count("grants");
        for (final NodeId other : cluster.up().minus(node)) {
            final boolean isActing = holders.contains(other)
                    || cluster.now().compareTo(actingUntil.getOrDefault(other, Duration.ZERO)) < 0;
            if (isActing && !wasPaused(other) && !wasPaused(node)) {
                mistakes.add("Exclusion: node " + node + " was granted the lock at " + cluster.now() + ", while node "
                        + other + " still acted");
            }
        }
        holders.add(node);
    }

    /** A paused holder cannot be told anything: only its fencing token protects. */
    private boolean wasPaused(final NodeId node) {
        return pausedUntil.containsKey(node)
                && cluster.now().compareTo(pausedUntil.get(node).plus(STOPPING.multipliedBy(2))) <= 0;
    }

    /** Short times are likelier, so that faults overlap. */
    private Duration aWhile() {
        return Duration.ofMillis(1L + random.nextInt(random.nextBoolean() ? WAIT_MAX_MS : WAIT_MAX_MS / 4));
    }

    private <T> T any(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
