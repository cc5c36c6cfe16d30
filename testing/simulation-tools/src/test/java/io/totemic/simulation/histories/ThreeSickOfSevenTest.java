/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A fixed scenario: node 2 loses the data frames that it sends, node 7 its long ones, and node 6 a sixth of all frames.
 * The four healthy nodes must stay together.
 */
@Tag("full")
@Tag("virtual")
final class ThreeSickOfSevenTest {
    private static final NodeSet HEALTHY = SimulatedCluster.nodes(1, 3, 4, 5);
    private static final String VALUE = "x".repeat(Sickness.SHORT_FRAME_BYTES);
    private static final LinkConditions LOSSY = LinkConditions.CALM.losing(159);

    /** Regression: node 6 took a true accusation for false, excluded its healthy sender, and was believed. */
    @ParameterizedTest
    @ValueSource(longs = {30, 60})
    void shouldKeepTheHealthyNodesTogether(final long seed) {
        final Set<String> violations = new TreeSet<>();
        Seeds.ofNodes(7)
                .from(seed)
                .count(1)
                .totem("token", "3000")
                .totem("token_coefficient", "650")
                .totem("totemic.silence", "900")
                .totem("netmtu", BadPorts.LONG_FRAMES)
                .check(cluster -> run(cluster, violations));
        assertThat(violations).isEmpty();
    }

    private static void run(final SimulatedCluster cluster, final Set<String> violations) {
        final var maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "m", MapSettings.ofDurable(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(1).put("k", ""), Duration.ofMinutes(1));
        cluster.runFor(Duration.ofSeconds(8));
        cluster.every(
                Duration.ofMillis(30),
                () -> maps.on(1 + cluster.random().nextInt(7)).put("k", VALUE));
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
