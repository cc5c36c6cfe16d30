/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Functions that wait for one key on one node or client share a round, and each caller gets its own result. */
@Tag("full")
@Tag("virtual")
final class SharedRoundsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SYNC = Duration.ofMillis(30);
    private static final Seeds THREE = Seeds.ofNodes(3)
            .from(1)
            .count(1)
            .totem("token", "3000")
            .totem("token_coefficient", "650")
            .totem("totemic.silence", "900");

    enum Caller {
        NODE,
        CLIENT;

        Coordinator on(final SimulatedCluster cluster, final int node) {
            return this == NODE
                    ? cluster.coordinator(node)
                    : cluster.client(node).totemic();
        }

        SharedMap<String, Long> mapOn(final SimulatedCluster cluster, final int node) {
            final SharedMap<String, Long> map = on(cluster, node).map("books", String.class, Long.class);
            cluster.await(map.put("ready", 0L), LONG);
            return map;
        }
    }

    /** A thread that counts, and calls again as soon as it has its answer. */
    private static final class Counter {
        private final List<Throwable> failures = new ArrayList<>();
        private final List<Long> results = new ArrayList<>();
        private Duration longest = Duration.ZERO;
        private boolean isCalling;

        private Counter(final SimulatedCluster cluster, final SharedMap<String, Long> map) {
            cluster.every(Duration.ofMillis(5), () -> {
                if (!isCalling) {
                    isCalling = true;
                    final Duration called = cluster.now();
                    count(map)
                            .whenComplete(
                                    (entry, failure) -> onAnswer(cluster.now().minus(called), entry, failure));
                }
            });
        }

        private void onAnswer(final Duration took, final Entry<Long> entry, final Throwable failure) {
            isCalling = false;
            longest = Collections.max(List.of(longest, took));
            if (failure == null) {
                results.add(entry.value());
            } else {
                failures.add(failure);
            }
        }
    }

    private static void startWithSlowDisks(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        cluster.all().forEach(node -> cluster.act(new Action.SlowDisk(node, SYNC.toNanos())));
    }

    private static CompletionStage<Entry<Long>> count(final SharedMap<String, Long> map) {
        return map.update("visits", count -> count.orElse(0L) + 1);
    }

    private static List<Entry<Long>> countAtOnce(
            final SimulatedCluster cluster, final SharedMap<String, Long> map, final int calls) {
        return Stream.generate(() -> count(map)).limit(calls).toList().stream()
                .map(call -> cluster.await(call, LONG))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void shouldConfirmAHundredFunctionsWithAFewSyncs(final Caller caller) {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final SharedMap<String, Long> map = caller.mapOn(cluster, 1);
            final Duration began = cluster.now();

            final List<Entry<Long>> entries = countAtOnce(cluster, map, 100);

            assertThat(cluster.now().minus(began)).isLessThan(SYNC.multipliedBy(10));
            assertThat(entries)
                    .map(Entry::value)
                    .isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
            assertThat(entries).map(Entry::version).isSorted().doesNotHaveDuplicates();
            assertThat(cluster.await(map.get("visits"), LONG)).contains(entries.get(99));
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldGiveAnOverwrittenValueAVersionThatNoOtherWriteHas(final Caller caller) {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final SharedMap<String, Long> map = caller.mapOn(cluster, 1);
            final SharedMap<String, Long> other = caller.mapOn(cluster, 2);
            final List<Entry<Long>> watched = new ArrayList<>();
            other.watch("visits", entry -> entry.ifPresent(watched::add));
            cluster.await(other.put("visits", 0L), LONG);
            cluster.runUntil(() -> !watched.isEmpty(), LONG);
            watched.clear();
            final List<Place> ofOthers = new ArrayList<>();
            cluster.every(Duration.ofMillis(3), () -> other.put("other", 1L).thenAccept(ofOthers::add));
            cluster.runFor(SYNC.multipliedBy(5));

            final List<Entry<Long>> entries = countAtOnce(cluster, map, 50);

            assertThat(cluster.await(map.replace("visits", entries.get(48).version(), -1L), LONG))
                    .isEmpty();
            assertThat(entries).map(Entry::version).doesNotContainAnyElementsOf(ofOthers);
            cluster.runUntil(() -> watched.contains(entries.get(49)), LONG);
            assertThat(watched).isSubsetOf(entries);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailOnlyTheFunctionThatThrows(final Caller caller) {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final SharedMap<String, Long> map = caller.mapOn(cluster, 1);

            final CompletionStage<Entry<Long>> before = count(map);
            final CompletionStage<Entry<Long>> throwing = map.update("visits", count -> {
                throw new IllegalStateException("at " + count.orElseThrow());
            });
            final CompletionStage<Entry<Long>> after = count(map);

            assertThat(cluster.await(before, LONG).value()).isEqualTo(1);
            assertThat(cluster.await(after, LONG).value()).isEqualTo(2);
            assertThatThrownBy(() -> throwing.toCompletableFuture().join()).hasRootCauseMessage("at 1");
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseOnlyTheFunctionWhoseValueIsTooLong(final Caller caller) {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final SharedMap<String, String> map = caller.on(cluster, 1).map("notes", String.class, String.class);
            cluster.await(map.setLimitBytes(50_000), LONG);

            final var before = map.update("note", note -> "a");
            final var tooLong = map.update("note", note -> note.orElseThrow() + "b".repeat(100_000));
            final var after = map.update("note", note -> note.orElseThrow() + "c");

            assertThat(cluster.await(before, LONG).value()).isEqualTo("a");
            assertThat(cluster.await(after, LONG).value()).isEqualTo("ac");
            assertThatThrownBy(() -> tooLong.toCompletableFuture().join()).hasCauseInstanceOf(NotDoneException.class);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheTtlOfTheFunctionThatHasCreatedTheEntry(final Caller caller) {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final SharedMap<String, Long> map = caller.mapOn(cluster, 1);

            map.updateKeepingTtl("visits", Lifetime.ttl(Duration.ofSeconds(2)), count -> 1L);
            cluster.await(map.updateKeepingTtl("visits", Lifetime.ttl(LONG), count -> 2L), LONG);
            cluster.runFor(Duration.ofSeconds(5));

            assertThat(cluster.await(map.get("visits"), LONG)).isEmpty();
        });
    }

    @Test
    void shouldStarveNoneOfSixClientsOnOneKey() {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final List<Counter> counters =
                    IntStream.range(0, 6)
                            .mapToObj(client -> Caller.CLIENT.mapOn(cluster, client % 3 + 1))
                            .toList()
                            .stream()
                            .map(map -> new Counter(cluster, map))
                            .toList();

            cluster.runFor(Duration.ofSeconds(15));

            assertThat(counters).allSatisfy(counter -> {
                assertThat(counter.failures).isEmpty();
                assertThat(counter.results).hasSizeGreaterThan(10);
                assertThat(counter.longest).isLessThan(Duration.ofSeconds(2));
            });
            assertThat(counters).flatMap(counter -> counter.results).doesNotHaveDuplicates();
        });
    }

    @Test
    void shouldEndTheReservationOfAClientThatDiesInItsTurn() {
        THREE.check(cluster -> {
            startWithSlowDisks(cluster);
            final SharedMap<String, Long> writer = Caller.NODE.mapOn(cluster, 2);
            final SimulatedClient client = cluster.client(1);
            final SharedMap<String, Long> map = client.totemic().map("books", String.class, Long.class);
            final AtomicLong writes = new AtomicLong();
            cluster.every(Duration.ofMillis(3), () -> writer.put("visits", writes.incrementAndGet()));
            final AtomicInteger attempts = new AtomicInteger();
            map.update("visits", count -> {
                if (attempts.incrementAndGet() == 3) {
                    client.cutOff();
                }
                return -1L;
            });
            cluster.runUntil(() -> attempts.get() == 3, LONG);
            client.kill();
            final Duration died = cluster.now();

            cluster.await(writer.put("visits", 0L), LONG);

            assertThat(cluster.now().minus(died)).isBetween(Duration.ofMillis(500), Duration.ofSeconds(2));
        });
    }
}
