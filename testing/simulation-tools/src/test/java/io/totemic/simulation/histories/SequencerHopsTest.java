/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ByteGroup;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;

/** What the writes to a busy map cost, on links so slow that only hops count. Node 1 begins, and is the sequencer. */
@SuppressWarnings("FutureReturnValueIgnored") // the callbacks only record
final class SequencerHopsTest {

    private static final Duration HOP = Duration.ofMillis(10);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final MapSettings<String, String> PLAIN = MapSettings.ofInMemory(String.class, String.class);

    private final Map<Integer, List<Duration>> latencies = new TreeMap<>();
    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, String>> maps;
    private boolean isWriting;

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldTakeThreeHopsUntilAllHaveAWrite(final SimulatedCluster simulated) {
        assertThat(hopsOfAll(simulated, PLAIN)).containsExactly(2L, 3L, 3L);
    }

    @SimulatedTest(nodes = 5, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldTakeNoMoreHopsOnMoreNodes(final SimulatedCluster simulated) {
        assertThat(hopsOfAll(simulated, PLAIN)).containsExactly(2L, 3L, 3L, 3L, 3L);
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldTakeTwoHopsUntilAMajorityHasAWrite(final SimulatedCluster simulated) {
        assertThat(hopsOfAll(simulated, PLAIN.withMajorityConfirmation())).containsExactly(2L, 2L, 2L);
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldTakeTwoHopsAndASyncForADurableWrite(final SimulatedCluster simulated) {
        assertThat(hopsOfAll(simulated, PLAIN.durable())).allMatch(hops -> hops <= 3);
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldTakeOneRotationBesideTheMessagesOfAGroup(final SimulatedCluster simulated) {
        simulated.start().awaitOneRing();
        final ByteGroup group = simulated.await(
                simulated
                        .totemic(3)
                        .joinBytes("beside", simulated.probe(MemberEvent.class).ref(), 0),
                SECOND);
        simulated.every(HOP, () -> {
            if (isWriting) {
                group.multicast(new byte[1]);
            }
        });

        assertThat(hopsOfAll(simulated, PLAIN)).startsWith(3L, 3L);
    }

    @SimulatedTest(seeds = 3, totem = "totemic.silence: 900")
    @Tag("full")
    @Tag("virtual")
    void shouldGoOnWithDurableWritesWhileAFollowerIsSilent(final SimulatedCluster simulated) {
        open(simulated, PLAIN.durable());
        write(1);
        cluster.runFor(SECOND);
        write(2);
        cluster.runFor(SECOND).partition(SimulatedCluster.nodes(1, 2)).runFor(SECOND.multipliedBy(3));
        isWriting = false;

        cluster.expectMembers(SimulatedCluster.nodes(1, 2), 1, 2).runFor(SECOND);
        latencies.values().forEach(all -> assertThat(Collections.max(all)).isLessThan(Duration.ofMillis(150)));
    }

    @SimulatedTest(seeds = 3, totem = "totemic.silence: 900")
    @Tag("full")
    @Tag("virtual")
    void shouldSendNoSnapshotToASequencerThatWasCutOff(final SimulatedCluster simulated) {
        open(simulated, PLAIN.durable());
        final TreeMap<String, Long> counts = new TreeMap<>();
        final CatchUps catchUps = new CatchUps(cluster, "totemic.map/it", counts);
        write(1);
        cluster.runFor(SECOND).partition(SimulatedCluster.nodes(2, 3)).runFor(SECOND.multipliedBy(3));
        isWriting = false;

        cluster.heal().awaitOneRing().runFor(SECOND);

        catchUps.onServing(NodeId.of(1));
        assertThat(counts).containsOnlyKeys("caught up by a tail");
    }

    private void open(final SimulatedCluster simulated, final MapSettings<String, String> settings) {
        cluster = simulated;
        maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "it", settings));
        cluster.start().awaitOneRing().runFor(SECOND);
        latencies.clear();
        isWriting = true;
    }

    /** The median for a writer on each node. */
    private List<Long> hopsOfAll(final SimulatedCluster simulated, final MapSettings<String, String> settings) {
        open(simulated, settings);
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(HOP.toNanos(), 0));
        write(1);
        cluster.runFor(SECOND);
        cluster.all().minus(NodeId.of(1)).forEach(node -> write(node.value()));
        cluster.runFor(SECOND.multipliedBy(2));
        isWriting = false;
        return latencies.values().stream()
                .map(all -> all.stream().sorted().toList().get(all.size() / 2))
                .map(median -> Math.round((double) median.toNanos() / HOP.toNanos()))
                .toList();
    }

    private void write(final int node) {
        final Duration called = cluster.now();
        maps.on(node).put("a", "b").thenRun(() -> {
            latencies
                    .computeIfAbsent(node, first -> new ArrayList<>())
                    .add(cluster.now().minus(called));
            if (isWriting) {
                write(node);
            }
        });
    }
}
