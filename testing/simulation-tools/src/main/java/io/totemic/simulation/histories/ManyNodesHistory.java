/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Checks that a failure costs a large cluster with {@code silence: 900} no more than a small one. The other timers are
 * the defaults, which exceed a minute on 64 nodes, so any step that waits for one of them shows. A host is cut off and
 * returns, then a quarter of the hosts, and then every node is restarted in turn. A frame takes a millisecond. The
 * restarts take most of the processor time, so in nine seeds of ten the network becomes ten times as fast for them.
 */
final class ManyNodesHistory implements History {
    private static final Map<String, String> KEYS =
            Map.of(Scenario.SILENCE, "900", "token", "3000", "token_coefficient", "650");

    /** The longest time in which a healthy node may deliver nothing, or have no quorum. */
    private static final Duration GAP_MAX = Duration.ofMillis(1_500);

    /** An idle node asks each other one ten times a second, and answers as often; the token needs a few more. */
    private static final int IDLE_FRAMES_PER_PEER_AND_SECOND = 25;

    /** A slow change of the ring makes the nodes examine each other, and their beacons go on for a while. */
    private static final Duration BEACONS_END = Duration.ofSeconds(2);

    /** One switch: a frame takes a tenth of a millisecond. */
    private static final LinkConditions FAST = LinkConditions.CALM.delaying(50_000L, 50_000L);

    private static final Duration STEP_MAX = Duration.ofSeconds(10);

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final NodeSet all;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<Long> cutHostGapsNs = new ArrayList<>();
    private final DeliveryWatch watch;

    /** For this cluster, in which all nodes are down. */
    ManyNodesHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random();
        all = cluster.all();
        watch = new DeliveryWatch(cluster);
    }

    @Override
    public List<String> run() {
        final ClusterConfig config = ClusterSettings.withShortTimeouts(all.size(), new TreeMap<>(KEYS))
                .cluster();
        all.forEach(node -> cluster.host(node.value()).edit(config));
        cluster.start().awaitOneRing(STEP_MAX).runFor(BEACONS_END);
        measureIdleTraffic();
        watch.watch(all);
        watch.runFor(Duration.ofMillis(100 + random.nextInt(100)));

        cutHostGapsNs.add(cut("a cut host", 1).delivery().toNanos());
        cut("a cut rack", Math.max(1, all.size() / 4));
        if (cluster.seed() % 10 != 0) {
            cluster.degrade(all, all, FAST);
        }
        restartAll();

        watch.exclusion().ifPresent(exclusion -> mistakes.add("Healthy: " + exclusion));
        // The timers are not those by which the checkers of liveness would measure.
        cluster.heal();
        return mistakes;
    }

    private void measureIdleTraffic() {
        final long before = cluster.carriedFrames();
        cluster.runFor(Duration.ofMillis(200));
        final long framesPerNode = 5 * (cluster.carriedFrames() - before) / all.size();
        counts.put("frames that an idle node sent in a second", framesPerNode);
        if (framesPerNode > (long) IDLE_FRAMES_PER_PEER_AND_SECOND * all.size()) {
            mistakes.add("Traffic: an idle node sends " + framesPerNode + " frames in a second");
        }
    }

    /** Cuts off hosts with successive ids, which still reach each other, and then repairs the cut. */
    private DeliveryWatch.Gaps cut(final String what, final int hosts) {
        // Often the representative, which has more to do than the others.
        final int first = random.nextInt(4) == 0 ? 0 : random.nextInt(all.size() - hosts + 1);
        final NodeSet lost = NodeSet.copyOf(all.asList().subList(first, first + hosts));
        final NodeSet healthy = all.minus(lost);
        watch.watch(healthy);
        cluster.partition(healthy, lost);
        final DeliveryWatch.Gaps gaps = await(what + " {" + lost + "}", healthy);
        watch.runFor(Duration.ofMillis(random.nextInt(500)));
        cluster.join();
        await("the return of " + what + " {" + lost + "}", all);
        return gaps;
    }

    private void restartAll() {
        final boolean isAscending = random.nextBoolean();
        for (int i = 0; i < all.size() && mistakes.isEmpty(); i++) {
            final NodeId node = all.get(isAscending ? i : all.size() - 1 - i);
            watch.watch(all.minus(node));
            cluster.leave(node.value());
            await("the stop of node " + node, all.minus(node));
            watch.runUntil(() -> !cluster.up().contains(node), STEP_MAX);
            cluster.start(node.value());
            await("the start of node " + node, all);
        }
    }

    /** Waits until these nodes serve, and judges what that has cost the healthy ones. */
    private DeliveryWatch.Gaps await(final String what, final NodeSet nodes) {
        final Duration began = cluster.now();
        final boolean isFormed = watch.runUntil(() -> watch.serve(nodes, began), STEP_MAX);
        final Duration formed = cluster.now();
        if (!isFormed || !watch.runUntil(() -> watch.serve(nodes, formed), STEP_MAX)) {
            mistakes.add("Service: the nodes do not serve " + STEP_MAX + " after " + what + " at " + began);
        }
        final DeliveryWatch.Gaps gaps = watch.takeGaps();
        if (gaps.delivery().compareTo(GAP_MAX) > 0 || gaps.quorum().compareTo(GAP_MAX) > 0) {
            mistakes.add("Service: no delivery for " + gaps.delivery() + " and no quorum for " + gaps.quorum()
                    + " after " + what + " at " + began);
        }
        counts.merge("changes of the ring", 1L, Long::sum);
        return gaps;
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    /** For how long the cut host has stopped delivery. */
    @Override
    public List<Long> failOversNs() {
        return cutHostGapsNs;
    }
}
