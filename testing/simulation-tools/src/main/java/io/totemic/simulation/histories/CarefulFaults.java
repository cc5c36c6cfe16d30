/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Partitions, crashes, restarts, pauses, cuts and losses drawn from the seed, with two restrictions: the running nodes
 * that have the state always include a majority of all nodes, so that what has to survive in memory can do so; and no
 * node is paused for longer than allowed.
 */
final class CarefulFaults {

    private static final int INTERVAL_MAX_MS = 1_200;
    private static final int AGREEMENT_MAX_MS = 30;
    private static final Duration LOOK = Duration.ofMillis(5);
    private static final int JUMP_MAX_MS = 5_000;
    /** One step in this many is accompanied by the jump of a clock. */
    private static final int JUMPING = 8;

    private static final Duration CATCH_UP = Duration.ofSeconds(4);

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Predicate<NodeId> isKnowing;
    private final int pauseMaxMs;
    private final TreeMap<Integer, Duration> pausedUntil = new TreeMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private Duration allAwakeAt = Duration.ZERO;
    private Duration hastyUntil = Duration.ZERO;
    private boolean hasClockJumps;
    private boolean isAimed;
    private SideFaults side;

    /**
     * Faults for this cluster.
     *
     * @param isKnowing whether a running node has state that would be missed
     * @param pauseMaxMs longest pause of a node
     */
    CarefulFaults(final SimulatedCluster cluster, final Predicate<NodeId> isKnowing, final int pauseMaxMs) {
        this.cluster = cluster;
        this.random = cluster.random();
        this.isKnowing = isKnowing;
        this.pauseMaxMs = pauseMaxMs;
        side = new SideFaults(cluster);
    }

    /** Adds the faults of this variation. Returns this object. */
    CarefulFaults with(final Variation variation) {
        side = new SideFaults(cluster, variation);
        return this;
    }

    /** Lets the clocks of nodes jump, too. Returns this object. */
    CarefulFaults withClockJumps() {
        hasClockJumps = true;
        return this;
    }

    /** Brings some faults forward to the moments after a new ring, in which replicas agree. Returns this object. */
    CarefulFaults aimedAtAgreements() {
        isAimed = true;
        return this;
    }

    /** How many faults were injected, by their kind. */
    SortedMap<String, Long> counts() {
        return counts;
    }

    /**
     * Runs the cluster for {@code duration} under faults, and sometimes runs {@code quiet} in place of the next fault.
     * Then heals the cluster and starts all nodes.
     */
    void inject(final Duration duration, final Runnable quiet) {
        final Duration end = cluster.now().plus(duration);
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.ROUGH);
        while (cluster.now().compareTo(end) < 0) {
            final Duration interval = Duration.ofMillis(20 + random.nextInt(INTERVAL_MAX_MS));
            if (isAimed && random.nextBoolean()) {
                runIntoAgreement(anyNode(), cluster.now().plus(interval));
            } else {
                cluster.runFor(interval);
            }
            if (hasClockJumps && random.nextInt(JUMPING) == 0) {
                jumpClock(anyNode());
            }
            final int lot = random.nextInt(25);
            if (lot == 24) {
                // Otherwise a node that does not hear its successor in the ring would keep missing that node's frames.
                cluster.mend(cluster.all(), cluster.all());
                side.end();
                quiet.run();
            } else {
                side.step();
                injectOne(lot);
            }
        }
        cluster.heal().start();
    }

    private void runIntoAgreement(final int node, final Duration latest) {
        final RingId before = cluster.view(node).ringId();
        while (cluster.now().compareTo(latest) < 0) {
            cluster.runFor(LOOK);
            if (cluster.view(node).isQuorate() && !cluster.view(node).ringId().equals(before)) {
                cluster.runFor(Duration.ofMillis(random.nextInt(AGREEMENT_MAX_MS)));
                return;
            }
        }
    }

    private void injectOne(final int lot) {
        if (lot < 6) {
            partition();
        } else if (lot < 9) {
            cluster.join();
        } else if (lot < 14) {
            end(anyNode(), lot == 9);
        } else if (lot < 18) {
            cluster.start();
        } else if (lot < 20) {
            pause(anyNode());
        } else if (lot < 22) {
            final NodeSet one = SimulatedCluster.nodes(anyNode());
            final NodeSet other = SimulatedCluster.nodes(anyNode());
            cluster.cut(one, other);
            count("cuts");
        } else {
            cluster.mend(cluster.all(), cluster.all());
            cluster.degrade(
                    cluster.all(), cluster.all(), LinkConditions.ROUGH.losing(random.nextInt(2) * random.nextInt(80)));
        }
    }

    /** Does not pause a node that may still be late after its last pause. */
    private void pause(final int node) {
        if (cluster.now().compareTo(pausedUntil.getOrDefault(node, Duration.ZERO)) >= 0) {
            final int drawnMs = 50 + random.nextInt(pauseMaxMs - 50);
            final Duration pause = Duration.ofMillis(cluster.now().compareTo(hastyUntil) < 0 ? drawnMs / 2 : drawnMs);
            cluster.pause(node, pause);
            count("pauses");
            allAwakeAt = Collections.max(List.of(allAwakeAt, cluster.now().plus(pause)));
            pausedUntil.put(node, cluster.now().plus(pause).plus(CATCH_UP));
        }
    }

    /**
     * A jump cuts short the time for consensus, which is half of the longest pause that locks tolerate. So no clock
     * jumps during a pause, and pauses soon after a jump are half as long.
     */
    private void jumpClock(final int node) {
        if (cluster.view(node).isUp() && cluster.now().compareTo(allAwakeAt) >= 0) {
            final Duration jump = Duration.ofMillis(1 + random.nextInt(JUMP_MAX_MS));
            cluster.act(new Action.JumpClock(NodeId.of(node), jump.toNanos()));
            count("clock jumps");
            hastyUntil = cluster.now().plus(CATCH_UP);
        }
    }

    private void partition() {
        count("partitions");
        final List<List<Integer>> parts = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        final int count = random.nextInt(4) == 0 ? 3 : 2;
        cluster.all().forEach(node -> parts.get(random.nextInt(count)).add(node.value()));
        cluster.partition(parts.stream()
                .filter(part -> !part.isEmpty())
                .map(part -> SimulatedCluster.nodes(
                        part.stream().mapToInt(Integer::intValue).toArray()))
                .toArray(NodeSet[]::new));
    }

    private void end(final int node, final boolean isLeave) {
        final NodeId id = NodeId.of(node);
        if (!cluster.view(node).isUp() || !canBeMissed(id)) {
            return;
        }
        count("restarts");
        if (isLeave) {
            cluster.leave(node);
        } else {
            if (random.nextBoolean()) {
                cluster.crash(node);
            } else {
                cluster.kill(node);
            }
            if (random.nextInt(3) == 0) {
                cluster.start(node);
            }
        }
    }

    private boolean canBeMissed(final NodeId node) {
        if (!isKnowing.test(node)) {
            return true;
        }
        final long left = cluster.up().asList().stream()
                .filter(each -> !each.equals(node) && isKnowing.test(each))
                // A node whose hand-over is slow still runs, but will take its state away.
                .filter(each ->
                        !NodeServices.of(cluster.totemic(each.value())).users().isLeaving())
                .count();
        return left > cluster.all().size() / 2;
    }

    private void count(final String kind) {
        counts.merge("faults: " + kind, 1L, Long::sum);
    }

    private int anyNode() {
        return 1 + random.nextInt(cluster.all().size());
    }
}
