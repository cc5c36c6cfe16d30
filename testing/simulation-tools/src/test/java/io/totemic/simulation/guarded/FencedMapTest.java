/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.guarded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.Entry;
import io.totemic.map.FencedMap;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.StaleTokenException;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A map refuses the token of an earlier holder, on nodes and on clients alike. */
@Tag("full")
@Tag("virtual")
final class FencedMapTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");
    private static final Place EARLIER = new Place(8, 100);
    private static final Place LATER = new Place(12, 5);

    private static ServicePerNode<ReplicatedMap<String, Long>> openOnEach(final SimulatedCluster cluster) {
        return cluster.openOnEach(node -> ReplicatedMap.open(node, "stock", MapSettings.of(String.class, Long.class)));
    }

    private static Throwable failureOf(final SimulatedCluster cluster, final CompletionStage<?> call) {
        return cluster.await(call.handle((result, failure) -> failure), LONG);
    }

    private static void expectStale(final SimulatedCluster cluster, final CompletionStage<?> call) {
        assertThat(failureOf(cluster, call))
                .cause()
                .isInstanceOf(StaleTokenException.class)
                .hasMessageContaining(LATER.toString());
    }

    private static void checkFence(final SimulatedCluster cluster, final SharedMap<String, Long> map) {
        final FencedMap<String, Long> earlier = map.fencedBy("shoes", EARLIER);
        final FencedMap<String, Long> later = map.fencedBy("shoes", LATER);
        cluster.await(earlier.put("shoes", 1L), LONG);
        cluster.await(earlier.put("shoes", 2L), LONG);

        assertThat(cluster.await(later.get("shoes"), LONG).map(Entry::value)).contains(2L);

        expectStale(cluster, earlier.put("shoes", 3L));
        expectStale(cluster, earlier.get("shoes"));
        expectStale(cluster, earlier.read());
        expectStale(cluster, earlier.remove("shoes"));
        expectStale(cluster, earlier.write(List.of(Write.put("boots", 1L))));
        assertThat(cluster.await(later.read(), LONG).size()).isEqualTo(1);
        assertThat(cluster.await(later.remove("shoes"), LONG)).isTrue();
        cluster.await(map.fencedBy("boots", EARLIER).put("boots", 1L), LONG);
        cluster.await(map.removeFence("shoes"), LONG);
        cluster.await(earlier.put("shoes", 4L), LONG);
        assertThatThrownBy(() -> map.fencedBy("", LATER)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> map.fencedBy("shoes", Place.NONE)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldRefuseTheEarlierHolderOnANode() {
        THREE.check(cluster -> {
            final ServicePerNode<ReplicatedMap<String, Long>> maps = openOnEach(cluster);
            checkFence(cluster.start(), maps.on(1));
        });
    }

    @Test
    void shouldRefuseTheEarlierHolderOnAClient() {
        THREE.check(cluster -> {
            cluster.keepOn(1, 2, 3).start().awaitOneRing();
            checkFence(cluster, cluster.client(1).totemic().map("stock", String.class, Long.class));
        });
    }

    @Test
    void shouldKeepAFenceThroughATransferAndAPowerFailure() {
        THREE.check(cluster -> {
            final ServicePerNode<ReplicatedMap<String, Long>> maps = openOnEach(cluster);
            cluster.start().await(maps.on(1).fencedBy("shoes", LATER).get("shoes"), LONG);
            cluster.crash(3).loseDisk(3).start(3);
            cluster.await(maps.on(3).put("boots", 1L), LONG);

            cluster.crash(1, 2, 3).start();

            expectStale(cluster, maps.on(3).fencedBy("shoes", EARLIER).put("shoes", 1L));
        });
    }
}
