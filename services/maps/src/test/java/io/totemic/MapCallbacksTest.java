/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.replicated.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class MapCallbacksTest {

    private static final MapSettings<Integer, Integer> NUMBERS = MapSettings.ofInMemory(Integer.class, Integer.class);

    @Test
    void shouldShowAWriteBeforeItsAnswerAndLetACallbackWaitForItsBatch(@TempDir final Path directory) throws Exception {
        try (LoneNode node = new LoneNode(directory)) {
            final ReplicatedMap<Integer, Integer> map = ReplicatedMap.open(node.totemic(), "pooled", NUMBERS);
            final ReplicatedMap<Integer, Integer> direct =
                    ReplicatedMap.open(node.totemic(), "direct", NUMBERS.withDirectCallbacks());

            // Calls wait until the map serves, and then leave together.
            final List<CompletionStage<Place>> puts =
                    IntStream.range(0, 20).mapToObj(key -> map.put(key, key)).toList();
            final CompletionStage<Integer> waiting = puts.get(0).thenApply(first -> {
                LoneNode.get(puts.get(19));
                return map.local().size();
            });

            assertThat(LoneNode.get(waiting)).isEqualTo(20);
            assertThat(LoneNode.<Integer>get(direct.put(1, 1)
                            .thenCompose(first -> direct.put(2, 2))
                            .thenApply(second -> direct.local().size())))
                    .isEqualTo(2);
        }
    }

    @Test
    void shouldNotLetAChangeOvertakeAWriteByALeasedRead(@TempDir final Path directory) throws Exception {
        try (LoneNode node = new LoneNode(directory)) {
            final ReplicatedMap<Integer, Integer> map =
                    ReplicatedMap.open(node.totemic(), "leased", NUMBERS.withLeasedReads());
            for (int key = 0; key < 20; key++) {
                LoneNode.get(map.read());
                map.put(key, key);
                assertThat(map.asMap().remove(key)).isEqualTo(key);

                LoneNode.get(map.read());
                map.put(key, key);
                map.asMap().clear();
                assertThat(map.asMap()).isEmpty();
            }
        }
    }
}
