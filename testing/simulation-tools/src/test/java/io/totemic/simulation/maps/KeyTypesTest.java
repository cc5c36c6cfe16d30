/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;

/** Two releases of an application share a map, and disagree on the type of its keys. */
final class KeyTypesTest {
    private static final Duration A_WHILE = Duration.ofSeconds(30);
    private static final UUID ID = new UUID(1, 2);

    record Payment(String bank, long number) {}

    record Gained(String bank, long number, String currency) {}

    record Lost(String bank) {}

    record Renamed(String bank, long serial) {}

    record Reordered(long number, String bank) {}

    record Labelled(String name, Map<String, String> labels) {}

    private record Releases(Object before, Object after) {}

    private static final List<Releases> CHANGES = List.of(
            new Releases(new Payment("a", 7), new Gained("a", 7, "EUR")),
            new Releases(new Payment("a", 7), new Lost("a")),
            new Releases(new Payment("a", 7), new Renamed("a", 7)),
            new Releases(new Payment("a", 7), new Reordered(7, "a")),
            new Releases("a", new Lost("a")),
            new Releases(7, 7L),
            new Releases(ID, ID.toString()));

    @SuppressWarnings("unchecked") // the map is used only with that key
    private static Class<Object> typeOf(final Object key) {
        return (Class<Object>) key.getClass();
    }

    private static SharedMap<Object, String> open(
            final SimulatedCluster cluster, final int node, final String name, final Object key) {
        return cluster.coordinator(node).map(name, typeOf(key), String.class);
    }

    private static void assertRefused(final ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(NotDoneException.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.REFUSED);
            assertThat(refusal).hasMessageContainingAll("could miss its entry", "copy the entries");
        });
    }

    private static <T> T result(final SimulatedCluster cluster, final CompletionStage<T> call) throws Throwable {
        final Throwable failure = cluster.await(call.handle((value, thrown) -> thrown), A_WHILE);
        if (failure != null) {
            throw failure instanceof NotDoneException ? failure : failure.getCause();
        }
        return call.toCompletableFuture().join();
    }

    private static void assertPaid(
            final SimulatedCluster cluster, final CompletionStage<Optional<Entry<String>>> call) {
        assertThat(cluster.await(call, A_WHILE).map(Entry::value)).contains("paid");
    }

    private static void assertAllCallsRefused(
            final SimulatedCluster cluster, final SharedMap<Object, String> map, final Object key) {
        assertRefused(() -> result(cluster, map.get(key)));
        assertRefused(() -> result(cluster, map.putIfAbsent(key, "again")));
        assertRefused(() -> result(cluster, map.put(key, "again")));
        assertRefused(() -> result(cluster, map.remove(key)));
        assertRefused(() -> result(cluster, map.update(key, none -> "again")));
        assertRefused(() -> cluster.await(map.read(), A_WHILE).get(key));
        assertRefused(() -> cluster.await(map.read(), A_WHILE).containsKey(key));
        assertThat(cluster.await(map.read(), A_WHILE).size()).isOne();
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseANodeWhoseKeysHaveAnotherType(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (final Releases each : CHANGES) {
            final String name = "payments " + CHANGES.indexOf(each);
            final SharedMap<Object, String> before = open(cluster, 1, name, each.before);
            final SharedMap<Object, String> after = open(cluster, 2, name, each.after);
            cluster.await(after.read(), A_WHILE);
            cluster.await(before.put(each.before, "paid"), A_WHILE);

            assertAllCallsRefused(cluster, after, each.after);
            assertPaid(cluster, before.putIfAbsent(each.before, "again"));
        }
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseAClientWhoseKeysHaveAnotherType(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        final var older = cluster.client(1).totemic();
        final var newer = cluster.client(2).totemic();
        for (final Releases each : CHANGES) {
            final String name = "payments " + CHANGES.indexOf(each);
            cluster.await(older.map(name, typeOf(each.before), String.class).put(each.before, "paid"), A_WHILE);

            assertAllCallsRefused(cluster, newer.map(name, typeOf(each.after), String.class), each.after);
        }
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldLetOneOfTwoReleasesCreateTheFirstEntry(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (final Releases each : CHANGES) {
            if (each.before.equals("a")) {
                // Nothing shows that a record stands for this string.
                continue;
            }
            final String name = "payments " + CHANGES.indexOf(each);
            final SharedMap<Object, String> before = open(cluster, 1, name, each.before);
            final SharedMap<Object, String> after = open(cluster, 2, name, each.after);
            cluster.await(before.read(), A_WHILE);
            cluster.await(after.read(), A_WHILE);

            final var calls = List.of(before.putIfAbsent(each.before, "paid"), after.putIfAbsent(each.after, "paid"));

            assertThat(calls)
                    .map(call -> cluster.await(
                            call.handle((none, failure) -> failure == null ? "made" : failure.getMessage()), A_WHILE))
                    .satisfiesExactlyInAnyOrder(
                            first -> assertThat(first).isEqualTo("made"),
                            second -> assertThat(second).contains("REFUSED", "could miss its entry"));
            assertThat(cluster.await(before.read(), A_WHILE).size()).isOne();
        }
    }

    @SimulatedTest(seeds = 1)
    void shouldFindReorderedKeysOnceBothReleasesKnowEachOthersSpelling(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final var before = open(cluster, 1, "payments", new Payment("", 0));
        // Behind a codec of its own, a writer does not claim that its spelling is canonical.
        final var node = cluster.totemic(3);
        final var raw =
                ReplicatedMap.open(node, "payments", MapSettings.of(PayloadCodec.BYTES, node.codecOf(String.class)));
        cluster.await(raw.put(node.codecOf(Payment.class).encode(new Payment("a", 1)), "paid"), A_WHILE);
        final var after = open(cluster, 2, "payments", new Reordered(0, ""));
        assertPaid(cluster, after.get(new Reordered(1, "a")));

        cluster.await(before.put(new Payment("a", 2), "paid"), A_WHILE);
        cluster.await(after.put(new Reordered(3, "a"), "paid"), A_WHILE);
        cluster.runFor(Duration.ofSeconds(1));

        assertPaid(cluster, after.putIfAbsent(new Reordered(2, "a"), "again"));
        assertPaid(cluster, before.putIfAbsent(new Payment("a", 3), "again"));
    }

    @SimulatedTest(seeds = 1)
    void shouldLetAClientUseKeysWhoseNamesAreContent(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        final var map = cluster.client(1).totemic().map("series", Labelled.class, String.class);
        final var plain = new Labelled("load", Map.of());
        final var labelled = new Labelled("load", Map.of("host", "a"));

        cluster.await(map.write(List.of(Write.put(plain, "1"))), A_WHILE);

        assertThat(cluster.await(map.putIfAbsent(labelled, "2"), A_WHILE)).isEmpty();
        assertThat(cluster.await(map.get(labelled), A_WHILE).map(Entry::value)).isEqualTo(Optional.of("2"));
    }
}
