/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.Cut;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** One writer goes round several maps, so a backup of one moment has its writes up to one of them, and no later one. */
@Tag("full")
@Tag("virtual")
final class BackupCutTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);
    private static final int MAPS = 3;

    private final List<Place> writes = new ArrayList<>();
    private SimulatedCluster cluster;

    private static String groupOf(final int map) {
        return "totemic.map/map " + map;
    }

    private void keepWriting(final List<SharedMap<String, String>> maps) {
        maps.get(writes.size() % MAPS).put("key", "value").thenAccept(place -> {
            writes.add(place);
            keepWriting(maps);
        });
    }

    @SimulatedTest(seeds = 2)
    void shouldTakeAllStatesAtOneMomentAlthoughOneReplicaIsLate(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        writes.clear();
        IntStream.rangeClosed(1, 3).forEach(cluster::coordinator);
        keepWriting(IntStream.range(0, MAPS)
                .mapToObj(map -> cluster.coordinator(1).map("map " + map, String.class, String.class))
                .toList());
        cluster.runUntil(() -> writes.size() > 2 * MAPS, A_WHILE);
        final int confirmedBefore = writes.size();

        final ReplicaRegistry registry = NodeServices.of(cluster.totemic(2)).registry();
        // A replica that never answers keeps the cut open until the last map is asked.
        registry.register("silent", cluster.spawn(2, "silent", node -> Behaviors.ignore()));
        final Cut cut = new Cut();
        final var exports = new HashMap<>(registry.export(List.of(groupOf(0), groupOf(1), "silent"), cut));
        cluster.runUntil(() -> writes.size() > confirmedBefore + 3 * MAPS, A_WHILE);
        exports.putAll(registry.export(List.of(groupOf(2)), cut));
        final List<Place> places = IntStream.range(0, MAPS)
                .mapToObj(map -> cluster.await(exports.get(groupOf(map)), A_WHILE))
                .map(state -> StateLabel.decode(state.label()).version().place())
                .toList();
        cluster.runFor(Duration.ofMillis(100));

        final List<Integer> included = IntStream.range(0, writes.size())
                .filter(write -> writes.get(write).compareTo(places.get(write % MAPS)) <= 0)
                .boxed()
                .toList();
        assertThat(included).hasSizeGreaterThanOrEqualTo(confirmedBefore).last().isEqualTo(included.size() - 1);
    }

    /** Seed 496830774991 of the rollouts: a backup used up its time, and then failed, instead of trying again. */
    @SimulatedTest(seeds = 1)
    void shouldNotWaitForAReplicaThatHasEnded(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        final ReplicaRegistry registry = NodeServices.of(cluster.totemic(2)).registry();
        final var replica = registry.register("ending", cluster.spawn(2, "ending", node -> Behaviors.ignore()));
        final Cut cut = new Cut();
        final var export = registry.export(List.of("ending"), cut).get("ending");
        assertThat(export).isNotDone();

        replica.close();

        assertThat(export).isCompletedExceptionally();
        assertThat(cut.whenFixed()).isCompleted();
    }
}
