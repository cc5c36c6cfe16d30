/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.map.MapSettings;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.core.NewLife;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A run of {@link CarelessCaller}s under all kinds of faults, with pauses of any length.
 *
 * <ul>
 *   <li>{@code isHeld()} is never true for two holders that exclude each other, also after a downgrade.
 *   <li>The writes of a node are made in the order of their calls.
 *   <li>Each call is answered, and in the end no lock is left without an owner.
 * </ul>
 */
final class CallerHistory implements History {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration FIRST = Duration.ofSeconds(4);
    private static final Duration FAULTS = Duration.ofSeconds(15);
    private static final Duration TAKEN_OVER = Duration.ofSeconds(7);
    private static final Duration LAST = Duration.ofSeconds(40);
    private static final int PAUSE_MAX_MS = 6_000;

    private static final long SALT = 0x3C6E_F372_FE94_F82BL;

    private final SimulatedCluster cluster;
    private final SplittableRandom downgrades;
    private final List<CarelessCaller> all = new ArrayList<>();
    private final TreeMap<NodeId, CarelessCaller> latest = new TreeMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final Set<String> mistakes = new LinkedHashSet<>();
    private boolean isOver;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    CallerHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        downgrades = new SplittableRandom(cluster.seed() ^ SALT);
        variation = Variation.plain(cluster.all().size());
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
        final MapSettings<Integer, Integer> inMemory =
                MapSettings.ofInMemory(Integer.class, Integer.class).withNewLife(NewLife.WHEN_COMPLETE);
        final MapSettings<Integer, Integer> settings = cluster.random().nextBoolean() ? inMemory.durable() : inMemory;
        cluster.spawnOnEach("caller", node -> stepping(node, variation.applyTo(settings)));
        cluster.start().awaitOneRing().runFor(FIRST);
        if (cluster.random().nextInt(3) == 0) {
            cutOffABlockedHolder();
        }
        final CarefulFaults faults = new CarefulFaults(cluster, node -> false, PAUSE_MAX_MS)
                .with(variation)
                .aimedAtAgreements();
        faults.inject(FAULTS, () -> cluster.runFor(TAKEN_OVER));
        counts.putAll(faults.counts());
        isOver = true;
        cluster.awaitOneRing();
        final Duration end = cluster.now().plus(LAST);
        while (unanswered() > 0 && cluster.now().compareTo(end) < 0) {
            cluster.runFor(STEP);
        }
        if (unanswered() > 0) {
            mistakes.add("Answers: " + unanswered() + " calls have none at the end");
        }
        expectFree();
        all.forEach(caller -> caller.overtaking().ifPresent(found -> mistakes.add("Order: " + found)));
        return List.copyOf(mistakes);
    }

    private Behavior<Boolean> stepping(final TotemicNode node, final MapSettings<Integer, Integer> settings) {
        final CarelessCaller caller = new CarelessCaller(cluster, this, node, settings);
        all.add(caller);
        latest.put(node.self(), caller);
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(true, STEP);
            return Behaviors.receiveMessage(tick -> {
                caller.step(!isOver);
                checkHolders();
                return Behaviors.same();
            });
        });
    }

    /** Random faults seldom outlast the takeover delay and end while a holder is still blocked. */
    private void cutOffABlockedHolder() {
        latest.keySet().stream()
                .filter(node -> !latest.get(node).holdings().isEmpty())
                .findFirst()
                .ifPresent(node -> {
                    count("faults: blocked holders cut off");
                    latest.get(node).block(TAKEN_OVER.plus(FIRST));
                    cluster.partition(cluster.all().minus(node))
                            .runFor(TAKEN_OVER)
                            .join()
                            .runFor(FIRST);
                });
    }

    /** Nobody waits in a process that has ended. */
    private long unanswered() {
        return latest.values().stream().mapToLong(CarelessCaller::unanswered).sum();
    }

    private void expectFree() {
        final CarelessCaller first = latest.firstEntry().getValue();
        for (int key = 0; key < LockHistory.KEYS; key++) {
            final Attempt attempt = cluster.await(
                    first.locks().acquire(LockHistory.name(key), Mode.EXCLUSIVE, LAST), LAST.multipliedBy(2));
            if (!(attempt instanceof Held)) {
                mistakes.add("Free: at the end a request for " + LockHistory.name(key) + " is " + attempt);
            }
        }
        cluster.await(first.map().put(0, 0), LAST);
    }

    void checkHolders() {
        final Map<String, CarelessCaller.Holding> held = new TreeMap<>();
        for (final NodeId node : cluster.up()) {
            for (final CarelessCaller.Holding one :
                    latest.containsKey(node) ? latest.get(node).holdings() : List.<CarelessCaller.Holding>of()) {
                final CarelessCaller.Holding other =
                        one.held().isHeld() ? held.put(one.held().key(), one) : null;
                if (other != null && (one.mode() == Mode.EXCLUSIVE || other.mode() == Mode.EXCLUSIVE)) {
                    mistakes.add("Exclusion: " + one + " on node " + node + " beside " + other);
                }
            }
        }
    }

    /** The random numbers that decide on downgrades, which are drawn apart from those of calls and faults. */
    SplittableRandom downgrades() {
        return downgrades;
    }

    void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
