/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that do the present ring no harm, but that the next ring would suffer from. */
@Tag("full")
@Tag("virtual")
final class HiddenSicknessTest {
    private static final LinkConditions LOST = LinkConditions.CALM.losing(1000);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SimulatedCluster cluster;

    private void check(final int nodes, final boolean hasSilence, final Runnable steps) {
        final Seeds seeds = Seeds.ofNodes(nodes).count(1).totem("token", "3000");
        (hasSilence ? seeds.totem("totemic.silence", "900") : seeds).check(given -> {
            cluster = given;
            cluster.start().awaitOneRing().runFor(Duration.ofSeconds(8));
            steps.run();
        });
    }

    /** Node 1 becomes the sequencer, and node 2 forwards its writes. */
    @SuppressWarnings("FutureReturnValueIgnored") // only the traffic matters
    private void keepAMapBusy() {
        final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "stock", MapSettings.of(String.class, String.class)));
        cluster.await(maps.on(1).put("a", ""), MINUTE);
        cluster.every(Duration.ofMillis(100), () -> maps.on(1).put("a", "")).runFor(Duration.ofSeconds(3));
        cluster.every(Duration.ofSeconds(1), () -> maps.on(2).put("b", ""));
    }

    private void degrade(final NodeSet from, final NodeSet to, final FrameStream stream, final LinkConditions how) {
        cluster.act(new Action.Degrade(from, to, List.of(stream), how));
    }

    private void moveAway(final NodeSet far, final long roundTripMs) {
        final LinkConditions late = LinkConditions.CALM.delaying(roundTripMs * 500_000, 500_000);
        cluster.degrade(far, cluster.all().minus(far), late)
                .degrade(cluster.all().minus(far), far, late);
    }

    private List<SickNode> sickOn(final NodeId node) {
        return cluster.await(cluster.totemic(node.value()).view(), MINUTE)
                .membership()
                .sickNodes();
    }

    /** No other node is named meanwhile, and the ring stays as it is. */
    private void expectNamed(final int withinSeconds, final Symptom symptom, final int... culprits) {
        final List<SickNode> expected = IntStream.of(culprits)
                .mapToObj(node -> new SickNode(NodeId.of(node), symptom))
                .toList();
        for (int second = 0; second < withinSeconds; second++) {
            cluster.runFor(Duration.ofSeconds(1));
            cluster.all().forEach(node -> assertThat(expected).containsAll(sickOn(node)));
        }
        cluster.all().forEach(node -> assertThat(sickOn(node)).as("on %s", node).isEqualTo(expected));
        cluster.expectMembers(cluster.all(), 1);
    }

    private void expectRecovery(final int withinSeconds) {
        cluster.heal().runFor(Duration.ofSeconds(withinSeconds));
        cluster.all().forEach(node -> assertThat(sickOn(node)).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameAFollowerWhoseDataFramesAreLost(final boolean isBusy) {
        check(3, true, () -> {
            if (isBusy) {
                keepAMapBusy();
            }
            degrade(nodes(2), nodes(1, 3), FrameStream.DATA, LOST);

            expectNamed(11, Symptom.DATA_LOST, 2);
            expectRecovery(4);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameANodeWhoseLongFramesAreLost(final boolean isSender) {
        check(3, true, () -> {
            cluster.loseLongData(isSender ? nodes(2) : nodes(1, 3), isSender ? nodes(1, 3) : nodes(2), 1000);

            expectNamed(55, Symptom.DATA_LOST, 2);
            expectRecovery(14);
        });
    }

    @ParameterizedTest
    @CsvSource({"DATA, DATA_LOST", "TOKEN, TOKENS_LOST", "CONTROL, CONTROL_LOST"})
    void shouldNameBothEndsOfAPathThatTheRingDoesNotUse(final FrameStream stream, final Symptom symptom) {
        check(5, false, () -> {
            degrade(nodes(2), nodes(4), stream, LOST);

            expectNamed(18, symptom, 2, 4);
        });
    }

    @Test
    void shouldNameTwoSickNodesAndNoneOfTheirPeers() {
        check(5, true, () -> {
            degrade(nodes(2), nodes(1, 3, 4, 5), FrameStream.DATA, LOST);
            degrade(nodes(5), nodes(1, 3), FrameStream.DATA, LOST);

            expectNamed(11, Symptom.DATA_LOST, 2, 5);
        });
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, true"})
    void shouldNameADistantNode(final boolean hasSilence, final boolean isBusy) {
        check(5, hasSilence, () -> {
            if (isBusy) {
                keepAMapBusy();
            }
            moveAway(nodes(4), 280);

            expectNamed(14, Symptom.DISTANT, 4);
            expectRecovery(4);
        });
    }

    @Test
    void shouldNameNobodyIfAllAreFarFromEachOther() {
        check(3, false, () -> {
            cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(75_000_000, 500_000));

            expectNamed(20, Symptom.DISTANT);
        });
    }

    @Test
    void shouldNameNobodyForANearSiteOrALittleLoss() {
        check(3, true, () -> {
            cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.losing(20));
            moveAway(nodes(3), 60);

            expectNamed(60, Symptom.LOSSY);
        });
    }

    @Test
    void shouldNameNobodyForAPauseThatTheTimeoutsAllow() {
        Seeds.ofNodes(3).count(1).totem("token", "30000").check(given -> {
            cluster = given.start().awaitOneRing().runFor(Duration.ofSeconds(5));
            cluster.pause(3, Duration.ofSeconds(20));
            for (int second = 0; second < 20; second++) {
                assertThat(sickOn(NodeId.of(1))).isEmpty();
                cluster.runFor(Duration.ofSeconds(1));
            }

            expectNamed(12, Symptom.DISTANT);
        });
    }
}
