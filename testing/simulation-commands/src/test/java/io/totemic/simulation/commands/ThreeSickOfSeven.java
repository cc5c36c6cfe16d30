/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.faults.Sickness;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.BadPorts;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * A fixed scenario: node 2 loses the data frames that it sends, node 7 its long ones, and node 6 a sixth of all frames.
 * The four healthy nodes must stay together. In some seeds, node 6 takes the JOIN that excludes node 2 for a false
 * accusation ({@code RingFormation.isFalseAccusation}). It excludes the healthy sender, and the others believe it.
 */
final class ThreeSickOfSeven {
    private static final NodeSet HEALTHY = SimulatedCluster.nodes(1, 3, 4, 5);
    private static final String VALUE = "x".repeat(Sickness.SHORT_FRAME_BYTES);
    private static final LinkConditions LOSSY = LinkConditions.CALM.losing(159);

    private ThreeSickOfSeven() {}

    /** About one seed in fifteen fails, so this tries up to a hundred, and any timing shows the fault. */
    static List<String> violationsFrom(final long firstSeed) {
        return LongStream.range(firstSeed, firstSeed + 100)
                .mapToObj(ThreeSickOfSeven::violationsOf)
                .filter(violations -> !violations.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<String> violationsOf(final long seed) {
        final Set<String> violations = new TreeSet<>();
        Seeds.ofNodes(7)
                .from(seed)
                .count(1)
                .totem("token", "3000")
                .totem("token_coefficient", "650")
                .totem("totemic.silence", "900")
                .totem("netmtu", BadPorts.LONG_FRAMES)
                .check(cluster -> run(cluster, violations));
        return List.copyOf(violations);
    }

    private static void run(final SimulatedCluster cluster, final Set<String> violations) {
        final var maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "m", MapSettings.ofDurable(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(1).put("k", ""), Duration.ofMinutes(1));
        cluster.runFor(Duration.ofSeconds(8));
        cluster.every(Duration.ofMillis(30), () -> maps.on(1 + cluster.random().nextInt(7))
                .put("k", VALUE));
        cluster.every(Duration.ofMillis(20), () -> {
            if (HEALTHY.asList().stream()
                    .anyMatch(node ->
                            !HEALTHY.isSubsetOf(cluster.view(node.value()).members()))) {
                violations.add("Healthy: the healthy nodes have parted");
            }
        });
        final NodeSet lossy = SimulatedCluster.nodes(6);
        final NodeSet mute = SimulatedCluster.nodes(2);
        final NodeSet narrow = SimulatedCluster.nodes(7);
        cluster.act(new Action.Degrade(
                mute, cluster.all().minus(mute), List.of(FrameStream.DATA), LinkConditions.CALM.losing(1000)));
        cluster.degrade(cluster.all().minus(lossy), lossy, LOSSY)
                .degrade(lossy, cluster.all().minus(lossy), LOSSY);
        cluster.loseLongData(narrow, cluster.all().minus(narrow), Sickness.SHORT_FRAME_BYTES);
        cluster.runFor(Duration.ofSeconds(4)).heal();
    }
}
