/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadCodec;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.engine.MapType;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;

/** Node 1 stores keys as releases 0.1 to 0.3 may have, with their fields in another order. */
final class MixedSpellingsTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    record Seat(int row, int number) {}

    record Reordered(int number, int row) {}

    private ReplicatedMap<Reordered, String> older;
    private final List<ReplicatedMap<Seat, String>> newer = new ArrayList<>();

    private void open(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        older = MapType.handleOf(cluster.spawn(1, "map", node -> {
            final PayloadCodec<Reordered> keys = node.codecOf(Reordered.class);
            // Behind a codec of the application, a map knows no other spellings.
            final PayloadCodec<Reordered> plain = new PayloadCodec<>() {
                @Override
                public byte[] encode(final Reordered key) {
                    return keys.encode(key);
                }

                @Override
                public Reordered decode(final byte[] bytes) {
                    return keys.decode(bytes);
                }
            };
            return ReplicatedMap.create(node, "seats", MapSettings.of(plain, node.codecOf(String.class)));
        }));
        newer.clear();
        for (int id = 2; id <= 3; id++) {
            newer.add(MapType.handleOf(cluster.spawn(
                    id, "map", node -> ReplicatedMap.create(node, "seats", MapSettings.of(Seat.class, String.class)))));
        }
    }

    @SimulatedTest(seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldFindAndKeepEachStoredSpelling(final SimulatedCluster cluster) {
        open(cluster);
        for (int row = 0; row < 50; row++) {
            cluster.await(older.put(new Reordered(1, row), "ada"), A_WHILE);
        }
        cluster.runFor(Duration.ofSeconds(1));
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.ROUGH).slow(3, 50);

        for (int row = 0; row < 50; row++) {
            final Seat seat = new Seat(row, 1);
            final CompletionStage<Optional<Entry<String>>> second = newer.get(1).putIfAbsent(seat, "ben");
            assertThat(cluster.await(second, A_WHILE).map(Entry::value)).contains("ada");
        }

        cluster.await(newer.get(0).put(new Seat(0, 1), "cleo"), A_WHILE);
        assertThat(cluster.await(older.get(new Reordered(1, 0)), A_WHILE).map(Entry::value))
                .contains("cleo");
        assertThat(cluster.await(older.read(), A_WHILE).size()).isEqualTo(50);
    }

    @SimulatedTest(seeds = 10)
    @Tag("full")
    @Tag("virtual")
    void shouldCreateARemovedEntryOnlyOnce(final SimulatedCluster cluster) {
        open(cluster);
        final Seat seat = new Seat(1, 2);
        cluster.await(older.put(new Reordered(2, 1), "ada"), A_WHILE);
        // A stored key is there before any node serves.
        cluster.runFor(Duration.ofSeconds(1));

        final List<CompletionStage<?>> calls = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            final ReplicatedMap<Seat, String> map = newer.get(cluster.random().nextInt(2));
            calls.add(i % 3 == 1 ? map.remove(seat) : map.put(seat, "ben"));
            calls.add(map.read().thenAccept(all -> assertThat(all.size()).isLessThan(2)));
            cluster.runFor(Duration.ofMillis(cluster.random().nextInt(4)));
        }

        calls.forEach(call -> cluster.await(call, A_WHILE));
        assertThat(cluster.await(older.read(), A_WHILE).size()).isLessThan(2);
    }

    @SimulatedTest(seeds = 1)
    void shouldUseTheLaterEntryOfAKeyWithTwoSpellings(final SimulatedCluster cluster) {
        open(cluster);
        cluster.await(newer.get(0).put(new Seat(1, 2), "ada"), A_WHILE);

        cluster.await(older.put(new Reordered(2, 1), "ben"), A_WHILE);

        final Snapshot<Seat, String> map = cluster.await(newer.get(1).read(), A_WHILE);
        assertThat(map.get(new Seat(1, 2)).map(Entry::value)).contains("ben");
        assertThat(map.keys()).containsExactly(new Seat(1, 2), new Seat(1, 2));
    }
}
