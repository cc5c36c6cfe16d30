/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.SharedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Pages of a prefix, on a node and on a client. */
final class PrefixPagesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final AtomicInteger DECODED = new AtomicInteger();

    record Account(long cents) {
        Account {
            DECODED.incrementAndGet();
        }
    }

    private static <V> List<SharedMap<String, V>> onNodeAndClient(
            final SimulatedCluster cluster, final Class<V> values) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        return List.of(
                cluster.coordinator(1).map("it", String.class, values),
                cluster.client(2).totemic().map("it", String.class, values));
    }

    @SimulatedTest(seeds = 1)
    void shouldFollowTheOrderOfCodePointsFromAnyKey(final SimulatedCluster cluster) {
        final List<SharedMap<String, Long>> maps = onNodeAndClient(cluster, Long.class);
        for (final String key :
                List.of("a/\uD83D\uDE00", "a/\uFFFD", "a/9", "a/B", "a/10", "a/a", "a/", "a", "a0", "b/1")) {
            cluster.await(maps.getFirst().put(key, 0L), MINUTE);
        }

        for (final SharedMap<String, Long> map : maps) {
            assertThat(cluster.await(map.readPage("a/", 3), MINUTE).keySet()).containsExactly("a/", "a/10", "a/9");
            assertThat(cluster.await(map.readPage("a/", "a/9", 3), MINUTE).keySet())
                    .containsExactly("a/B", "a/a", "a/\uFFFD");
            assertThat(cluster.await(map.readPage("a/", "a/\uFFFD", 3), MINUTE).keySet())
                    .containsExactly("a/\uD83D\uDE00");
            assertThat(cluster.await(map.readPage("a/", "a/A", 1), MINUTE).keySet())
                    .containsExactly("a/B");
            assertThat(cluster.await(map.readPage("a/", "", 1), MINUTE).keySet())
                    .containsExactly("a/");
            assertThat(cluster.await(map.readPage("a/", "b", 1), MINUTE)).isEmpty();
            assertThat(Stream.of("a/", "", "a/1", "c").map(prefix -> cluster.await(map.countPrefix(prefix), MINUTE)))
                    .containsExactly(7, 10, 1, 0);
            assertThatThrownBy(() -> map.readPage("a/", 0)).hasMessageContaining("at least 1");
        }
    }

    @SimulatedTest(seeds = 1)
    void shouldDecodeOnlyTheEntriesOfThePage(final SimulatedCluster cluster) {
        final List<SharedMap<String, Account>> maps = onNodeAndClient(cluster, Account.class);
        maps.getFirst()
                .asMap()
                .putAll(IntStream.range(10_000, 15_000)
                        .boxed()
                        .collect(Collectors.toMap(number -> "account/" + number, number -> new Account(number))));

        for (final SharedMap<String, Account> map : maps) {
            final int before = DECODED.get();
            assertThat(cluster.await(map.readPage("account/", "account/12000", 20), MINUTE)
                            .lastEntry()
                            .getKey())
                    .isEqualTo("account/12020");
            assertThat(cluster.await(map.countPrefix("account/12"), MINUTE)).isEqualTo(1_000);
            assertThat(DECODED.get() - before).isEqualTo(20);
        }
    }

    @SimulatedTest(seeds = 1)
    void shouldFillAPageThatIsLargerThanOneAnswer(final SimulatedCluster cluster) {
        final List<SharedMap<String, String>> maps = onNodeAndClient(cluster, String.class);
        IntStream.range(0, 8)
                .forEach(key -> cluster.await(maps.getFirst().put("k" + key, "x".repeat(200_000)), MINUTE));

        assertThat(cluster.await(maps.getLast().readPage("k", "k0", 5), MINUTE).keySet())
                .containsExactly("k1", "k2", "k3", "k4", "k5");
    }
}
