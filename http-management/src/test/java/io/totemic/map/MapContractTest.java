/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ClientSite;
import io.totemic.replicated.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a map promises, and which names any state may have, on a real node and on its client. */
@Tag("full")
@Timeout(120)
final class MapContractTest {

    private static final AtomicInteger MAPS = new AtomicInteger();

    private static EmbeddedNode node;
    private static TotemicClient client;

    enum Side {
        NODE,
        CLIENT;

        Coordinator coordinator() {
            return this == NODE ? node : client;
        }
    }

    private final String name = "map " + MAPS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        final ClientSite site = new ClientSite(directory);
        node = site.node;
        client = site.operator().connect();
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private SharedMap<String, String> open(final Side side) {
        node.map(name, String.class, String.class);
        return side.coordinator().map(name, String.class, String.class);
    }

    private static <T> T await(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private static Reason reasonOf(final CompletionStage<?> call) {
        return await(call.handle((result, failure) -> ((NotDoneException) failure.getCause()).reason()));
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveOneRuleForNames(final Side side) {
        assertNames(116, each -> side.coordinator().map(each, String.class, String.class));
        assertNames(114, each -> side.coordinator().queue(each, String.class));
        assertNames(114, each -> side.coordinator().topic(each, String.class));
        assertNames(99, side.coordinator()::election);
    }

    private static void assertNames(final int bytesMax, final Function<String, ?> open) {
        for (final String allowed : List.of("", "ä" + "a".repeat(bytesMax - 2))) {
            assertThat(open.apply(allowed)).isSameAs(open.apply(allowed));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> open.apply("ä" + "a".repeat(bytesMax - 1)))
                .withMessageContaining(bytesMax + " bytes");
        assertThatIllegalArgumentException().isThrownBy(() -> open.apply("\uD83D"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadWhatANodeHasStoredUnderTheEmptyName(final Side side) {
        node.map("", String.class, String.class).asMap().put("a", name);

        assertThat(side.coordinator()
                        .map("", String.class, String.class)
                        .asMap()
                        .get("a"))
                .isEqualTo(name);
    }

    @ParameterizedTest
    @EnumSource
    void shouldWriteOnlyIfTheConditionHolds(final Side side) {
        final SharedMap<String, String> map = open(side);
        final Place first = await(map.put("a", "1"));

        assertThat(await(map.putIfAbsent("a", "2"))).contains(new Entry<>("1", first));
        final Place second = await(map.replace("a", first, "3")).orElseThrow();
        assertThat(await(map.remove("a", first))).isFalse();
        assertThat(await(map.write(
                        List.of(Write.put("b", "4"), Write.put("a", "4").ifAbsent()))))
                .isEmpty();
        assertThat(await(map.read()).toMap()).isEqualTo(Map.of("a", new Entry<>("3", second)));
        assertThat(await(map.read()).bytes())
                .isEqualTo(await(open(Side.NODE).read()).bytes());
        assertThat(await(map.remove("a"))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoseNoUpdateAndPassOnWhatAFunctionThrows(final Side side) {
        final SharedMap<String, String> map = open(side);
        IntStream.range(0, 20)
                .mapToObj(each -> map.update("a", before -> before.orElse("") + "x"))
                .toList()
                .forEach(MapContractTest::await);

        assertThat(map.asMap().get("a")).hasSize(20);
        assertThatThrownBy(() -> await(map.update("absent", Optional::orElseThrow)))
                .hasCauseInstanceOf(NoSuchElementException.class);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseAnEarlierHolder(final Side side) {
        final SharedMap<String, String> map = open(side);
        final FencedMap<String, String> earlier = map.fencedBy("lock", new Place(1, 1));
        await(map.fencedBy("lock", new Place(1, 2)).get("a"));

        assertThatThrownBy(() -> await(earlier.put("a", "1"))).hasCauseInstanceOf(StaleTokenException.class);
        await(map.removeFence("lock"));
        assertThat(await(earlier.remove("a"))).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellAListenerOfItsPrefix(final Side side) throws InterruptedException {
        final SharedMap<String, String> map = open(side);
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        map.watchPrefix(
                "a/",
                (key, entry) -> told.add(key + "=" + entry.map(Entry::value).orElse("")));

        map.asMap().putAll(Map.of("a", "1", "a/b", "2"));
        assertThat(told.take()).isEqualTo("a/b=2");
        map.asMap().clear();
        assertThat(told.take()).isEqualTo("a/b=");
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellAWriteToSeveralKeysAsOneChangeAndResumeOnTheOtherSide(final Side side) throws InterruptedException {
        final SharedMap<String, String> map = open(side);
        final BlockingQueue<Changes<String, String>> told = new LinkedBlockingQueue<>();
        await(map.put("a/old", "1"));
        final Subscription watch = map.watchChanges("a/", Place.NONE, told::add);
        final Changes<String, String> first = told.take();
        assertThat(first.isWhole()).isTrue();
        assertThat(first.written()).isEqualTo(Map.of("a/old", "1"));

        await(map.write(List.of(Write.remove("a/old"), Write.put("a/new", "2"), Write.put("b", "3"))));
        final Changes<String, String> second = told.take();
        watch.close();
        open(side == Side.NODE ? Side.CLIENT : Side.NODE).watchChanges("a/", first.place(), told::add);

        assertThat(List.of(second, told.take())).allSatisfy(changes -> {
            assertThat(changes.isWhole()).isFalse();
            assertThat(changes.written()).isEqualTo(Map.of("a/new", "2"));
            assertThat(changes.removed()).containsExactly("a/old");
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldRepeatTheChangesAtWhichAListenerHasFailed(final Side side) throws InterruptedException {
        final SharedMap<String, String> map = open(side);
        final BlockingQueue<Set<String>> told = new LinkedBlockingQueue<>();
        map.watchChanges("", Place.NONE, changes -> {
            told.add(changes.written().keySet());
            if (changes.written().size() == 1) {
                throw new IllegalStateException("on purpose");
            }
        });
        assertThat(told.take()).isEmpty();

        await(map.put("a", "1"));
        assertThat(told.take()).containsExactly("a");
        await(map.put("b", "2"));
        Set<String> next = told.take();
        while (!next.contains("b")) {
            next = told.take();
        }

        assertThat(next).containsExactly("a", "b");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhatCannotWork(final Side side) {
        final SharedMap<String, String> map = open(side);

        assertThatThrownBy(() -> map.put("a", null)).isInstanceOf(NullPointerException.class);
        assertThatIllegalArgumentException().isThrownBy(() -> map.writeAndWait(List.of(), Duration.ofMillis(-1)));
        assertThatIllegalArgumentException().isThrownBy(() -> side.coordinator().map(name, Long.class, Long.class));
        assertThat(reasonOf(map.put("a", "x".repeat(4_000_000)))).isEqualTo(Reason.REFUSED);
        await(map.destroy());
        assertThat(map.isClosed()).isTrue();
        assertThat(reasonOf(map.put("a", "1"))).isEqualTo(Reason.REFUSED);
    }

    /** The replica of this map hangs in a function, so no write can be made. */
    @ParameterizedTest
    @EnumSource
    void shouldEndACallAtItsOwnTimeoutAndNotNameThatOfTheMap(final Side side) {
        final var ofNode = ReplicatedMap.open(
                node.totemic(),
                name,
                MapSettings.ofInMemory(String.class, String.class).withDirectCallbacks());
        final var map = side == Side.NODE ? ofNode : client.map(name, String.class, String.class);
        final CompletableFuture<Void> hangs = new CompletableFuture<>();
        final CompletableFuture<String> value = new CompletableFuture<>();
        ofNode.update("a", before -> {
            hangs.complete(null);
            return value.join();
        });
        hangs.join();

        final long startNs = System.nanoTime();
        try {
            assertThatThrownBy(() -> map.writeAndWait(List.of(Write.put("b", "1")), Duration.ofMillis(20)))
                    .isInstanceOf(NotDoneException.class)
                    .hasMessageNotContaining("30");
        } finally {
            value.complete("1");
        }
        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadOnlyAPrefix(final Side side) {
        final SharedMap<String, String> map = open(side);
        List.of("use", "user/", "user/\u00fc", "user0")
                .forEach(key -> map.asMap().put(key, "of " + key));

        assertThat(map.readPrefix("user/").toCompletableFuture().join())
                .containsOnlyKeys("user/", "user/\u00fc")
                .allSatisfy((key, entry) -> assertThat(entry.value()).isEqualTo("of " + key));
        assertThat(map.readPrefix("").toCompletableFuture().join()).hasSize(4);
    }
}
