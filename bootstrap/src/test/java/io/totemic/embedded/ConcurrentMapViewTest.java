/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.util.concurrent.Uninterruptibles;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Subscription;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import junit.framework.TestResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ConcurrentMapViewTest {
    private static EmbeddedNode node;

    @BeforeAll
    static void start() {
        node = EmbeddedNode.startAlone();
    }

    @AfterAll
    static void close() {
        node.close();
    }

    /**
     * Features left out: nulls, since null means no entry; a known order, since that is the codec's; failing fast,
     * since an iterator shows one moment; serialization, since a view belongs to its node.
     */
    @Tag("full")
    @Test
    void shouldPassTheSuiteOfGuava() {
        final Map<String, String> map = ReplicatedMap.open(
                        node.totemic(), "guava", MapSettings.ofInMemory(String.class, String.class))
                .asMap();
        final TestResult result = new TestResult();
        ConcurrentMapTestSuiteBuilder.using(new TestStringMapGenerator() {
                    @Override
                    protected Map<String, String> create(final Map.Entry<String, String>[] entries) {
                        map.clear();
                        Arrays.stream(entries).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
                        return map;
                    }
                })
                .named("view")
                .withFeatures(
                        MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE, CollectionSize.ANY)
                .createTestSuite()
                .run(result);

        assertThat(Collections.list(result.errors())).isEmpty();
        assertThat(Collections.list(result.failures())).isEmpty();
        assertThat(result.runCount()).isGreaterThan(900);
    }

    @Test
    void shouldLoseNoChangeOfAFunctionThatModifiesItsArgument() {
        final Map<String, long[]> map =
                node.map("counts", String.class, long[].class).asMap();
        final Runnable count = () -> IntStream.range(0, 25)
                .forEach(each -> map.merge("a", new long[] {1}, (sum, one) -> {
                    sum[0]++;
                    return sum;
                }));
        Stream.generate(() -> CompletableFuture.runAsync(count, task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(map.remove("a", new long[] {100})).isTrue();
    }

    @Test
    void shouldReadAndWatchByKeyAndPrefix() throws Exception {
        final ReplicatedMap<String, Integer> map =
                ReplicatedMap.open(node.totemic(), "watched", MapSettings.ofInMemory(String.class, Integer.class));
        map.asMap().putAll(Map.of("a", 0, "é", 0, "é/1", 1, "é/long key", 2, "é0", 0));
        assertThat(map.local().startingWith("é/")).containsOnlyKeys("é/1", "é/long key");

        final SynchronousQueue<String> told = new SynchronousQueue<>();
        final BlockingQueue<Integer> ofKey = new LinkedBlockingQueue<>();
        final Subscription one = map.watch("é/2", entry -> {
            ofKey.add(entry.map(Entry::value).orElse(-1));
            throw new IllegalStateException("a listener fails");
        });
        map.watchPrefix("é/", (key, entry) -> Uninterruptibles.putUninterruptibly(told, key + entry.map(Entry::value)));
        assertThat(ofKey.take()).isEqualTo(-1);
        assertThat(told.take()).isEqualTo("é/1Optional[1]");
        map.put("é/2", 0);
        assertThat(ofKey.take()).isZero();
        one.close();

        // More changes than the map remembers, while the listener blocks.
        IntStream.rangeClosed(1, 3_000).forEach(value -> map.put("é/2", value));
        map.remove("é/1").toCompletableFuture().join();
        assertThat(List.of(told.take(), told.take(), told.take()))
                .containsExactly("é/long keyOptional[2]", "é/1Optional.empty", "é/2Optional[3000]");
        map.put("a", 1);
        map.put("é/3", 3);
        assertThat(told.take()).isEqualTo("é/3Optional[3]");
        assertThat(ofKey).isEmpty();
    }

    @Test
    void shouldKeepAnEntryThatIsWrittenDuringASweep() {
        final Map<String, Integer> map =
                node.map("swept", String.class, Integer.class).asMap();
        map.put("a", 1);

        assertThat(map.values().removeIf(value -> value == 1 && map.put("a", 2) != null))
                .isFalse();
        assertThat(map.entrySet().removeIf(entry -> entry.getValue() == 2 && map.put("a", 3) != null))
                .isFalse();
        assertThat(map).containsEntry("a", 3);
    }
}
