/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.totemic.UnreadableMessageException;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.lang.management.ManagementFactory;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a thread that waits in {@code asMap()} can rely on. */
@Timeout(120)
final class BlockingMapTest {
    private static EmbeddedNode node;

    record Claim(String owner, Date renewed) {}

    enum NewState {
        OPEN,
        PAID,
        REFUNDED
    }

    enum OldState {
        OPEN,
        PAID
    }

    @BeforeAll
    static void start() {
        node = EmbeddedNode.startAlone();
    }

    @AfterAll
    static void close() {
        node.close();
    }

    private static <V> ReplicatedMap<String, V> open(final String name, final Class<V> values) {
        return ReplicatedMap.open(node.totemic(), name, MapSettings.ofInMemory(String.class, values));
    }

    private static <T> T get(final CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static <T> CompletableFuture<T> inThread(final Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    private static <T> List<T> inThreads(final int threads, final IntFunction<T> call) {
        return IntStream.range(0, threads).mapToObj(i -> inThread(() -> call.apply(i))).toList().stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private static long commandsOf(final ReplicatedMap<?, ?> map, final Runnable call) {
        final long before = get(map.read()).place().index();
        call.run();
        return get(map.read()).place().index() - before;
    }

    @Test
    void shouldNotTakeADateForOneOfTheSameSecond() {
        final Map<String, Claim> map = open("claims", Claim.class).asMap();
        final Claim old = new Claim("ada", Date.from(Instant.ofEpochMilli(1_700_000_000_100L)));
        final Claim renewed = new Claim("ada", Date.from(Instant.ofEpochMilli(1_700_000_000_900L)));
        map.put("job", renewed);

        assertThat(map.replace("job", old, old)).isFalse();
        assertThat(map.remove("job", old)).isFalse();
        assertThat(map.values().remove(old)).isFalse();
        assertThat(map.entrySet().remove(Map.entry("job", old))).isFalse();
        assertThat(map.replace("job", renewed, old)).isTrue();

        final Map<String, Date> dates = open("dates", Date.class).asMap();
        dates.put("job", Date.from(Instant.EPOCH));
        assertThat(dates.remove("job", Timestamp.from(Instant.EPOCH.plusNanos(1))))
                .isFalse();
    }

    @Test
    void shouldMakeAChangeWithoutAFunctionInOneCommand() {
        final ReplicatedMap<String, Long> map = open("commands", Long.class);
        final Map<String, Long> view = map.asMap();
        view.put("a", 0L);

        assertThat(commandsOf(map, () -> assertThat(view.put("a", 1L)).isZero()))
                .isOne();
        assertThat(commandsOf(map, () -> assertThat(view.replace("a", 2L)).isOne()))
                .isOne();
        assertThat(commandsOf(map, () -> assertThat(view.remove("a")).isEqualTo(2)))
                .isOne();
    }

    @Test
    void shouldSendBatches() {
        final ReplicatedMap<String, Integer> map = open("batches", Integer.class);
        final Map<String, Integer> view = map.asMap();
        final Map<String, Integer> all =
                IntStream.range(0, 9_000).boxed().collect(Collectors.toMap(i -> "k" + i, i -> i));

        assertThat(commandsOf(map, () -> view.putAll(all))).isEqualTo(3);
        assertThat(commandsOf(map, () -> view.replaceAll((key, value) -> value + 1)))
                .isEqualTo(3);
        assertThat(commandsOf(map, () -> view.values().removeIf(value -> value > 8_000)))
                .isOne();
        assertThat(commandsOf(map, () -> view.keySet().removeAll(Set.of("k0", "k1"))))
                .isOne();
        assertThat(commandsOf(map, () -> view.keySet().retainAll(Set.of("k2", "k3"))))
                .isEqualTo(3);
        assertThat(view).isEqualTo(Map.of("k2", 3, "k3", 4));
        assertThat(commandsOf(map, view::clear)).isOne();
        assertThat(view).isEmpty();
    }

    @Test
    void shouldSplitLargeValuesIntoBatchesAndSayWhatWasWrittenBeforeAFailure() {
        final Map<String, byte[]> map = ReplicatedMap.open(
                        node.totemic(),
                        "large",
                        MapSettings.ofInMemory(String.class, byte[].class).withLimitBytes(3_500_000))
                .asMap();
        final Map<String, byte[]> all =
                IntStream.range(0, 4).boxed().collect(Collectors.toMap(i -> "k" + i, i -> new byte[1_000_000]));

        assertThatThrownBy(() -> map.putAll(all)).hasMessageContainingAll("FULL", "3 entries had been changed");
    }

    @Test
    void shouldLoseNoWriteThatComesDuringABatch() {
        final Map<String, Integer> map = open("raced", Integer.class).asMap();
        map.putAll(Map.of("a", 1, "b", 1, "c", 1));
        final AtomicInteger disturbed = new AtomicInteger();

        map.replaceAll((key, value) -> {
            if (key.equals("b") && disturbed.incrementAndGet() <= 3) {
                inThread(() -> map.put("b", value + 100)).join();
                map.remove("c");
            }
            return value + 1;
        });

        assertThat(map).isEqualTo(Map.of("a", 2, "b", 302));
    }

    @Test
    void shouldRunTheFunctionsForAKeyOneAfterTheOther() {
        final Map<String, Integer> map = open("queued", Integer.class).asMap();
        final AtomicInteger calls = new AtomicInteger();

        assertThat(inThreads(48, i -> map.computeIfAbsent("once", key -> calls.incrementAndGet())))
                .containsOnly(1);
        assertThat(inThreads(
                        48,
                        i -> map.compute("n", (key, count) -> {
                            calls.incrementAndGet();
                            return count == null ? 1 : count + 1;
                        })))
                .doesNotHaveDuplicates();

        assertThat(calls).hasValue(1 + 48);
    }

    @Test
    void shouldLetFunctionsUseEachOthersKeysAndThrow() {
        final Map<String, Integer> map = open("nested", Integer.class).asMap();
        final CountDownLatch bothInside = new CountDownLatch(2);

        inThreads(
                2,
                i -> map.compute("k" + i, (key, count) -> {
                    bothInside.countDown();
                    Uninterruptibles.awaitUninterruptibly(bothInside);
                    map.computeIfPresent("k" + (1 - i), (other, value) -> value);
                    return 1;
                }));
        assertThatThrownBy(() -> map.compute("k0", (key, count) -> {
                    throw new AssertionError("of the function");
                }))
                .isExactlyInstanceOf(AssertionError.class);

        assertThat(map.merge("k0", 1, Integer::sum)).isEqualTo(2);
    }

    @Test
    void shouldEndAFunctionThatAlwaysLosesAndThoseBehindIt() {
        final Map<String, Integer> map = ReplicatedMap.open(
                        node.totemic(),
                        "losing",
                        MapSettings.ofInMemory(String.class, Integer.class).withTimeout(Duration.ofSeconds(2)))
                .asMap();
        map.put("a", 0);
        final CountDownLatch isInside = new CountDownLatch(1);
        final CountDownLatch mayReturn = new CountDownLatch(1);
        final CompletableFuture<Integer> slow = inThread(() -> map.compute("a", (key, value) -> {
            isInside.countDown();
            Uninterruptibles.awaitUninterruptibly(mayReturn);
            return -1;
        }));
        Uninterruptibles.awaitUninterruptibly(isInside);

        assertThatThrownBy(() -> map.compute(
                        "b",
                        (key, value) -> inThread(() -> map.put("b", value == null ? 1 : value + 1))
                                .thenApply(former -> 2)
                                .join()))
                .isInstanceOf(NotDoneException.class);
        assertThat(map.merge("a", 1, Integer::sum)).isOne();
        mayReturn.countDown();

        assertThatThrownBy(slow::join).hasMessageContaining("NOT_READY");
        assertThat(map).containsEntry("a", 1);
    }

    @Test
    void shouldNeedNoThreadForCallbacks() {
        final ReplicatedMap<String, Long> slow = open("slow", Long.class);
        final ReplicatedMap<String, Long> map = open("visits", Long.class);
        final CountDownLatch allBlock = new CountDownLatch(64);
        final CountDownLatch mayReturn = new CountDownLatch(1);
        try {
            IntStream.range(0, 100)
                    .forEach(i -> slow.watch("tenant " + i, entry -> {
                        allBlock.countDown();
                        Uninterruptibles.awaitUninterruptibly(mayReturn);
                    }));
            Uninterruptibles.awaitUninterruptibly(allBlock);
            final CompletionStage<?> stuck = map.update("home", count -> count.orElse(0L));

            map.asMap().putAll(Map.of("home", 1L));
            assertThat(map.asMap().merge("home", 1L, Long::sum)).isEqualTo(2);
            assertThat(map.asMap().put("home", 3L)).isEqualTo(2);
            assertThat(map.asMap().values()).containsExactly(3L);
            assertThat(map.writeAndWait(List.of(Write.remove("home")), Duration.ofSeconds(20)))
                    .isPresent();
            assertThat(stuck.toCompletableFuture()).isNotDone();
        } finally {
            mayReturn.countDown();
        }
    }

    @Test
    void shouldWaitForRoom() {
        final Map<String, byte[]> map =
                node.map("carts", String.class, byte[].class).asMap();
        final CountDownLatch allReady = new CountDownLatch(200);

        inThreads(200, i -> {
            final byte[] value = new byte[200_000];
            allReady.countDown();
            Uninterruptibles.awaitUninterruptibly(allReady);
            return map.put("cart " + i, value);
        });

        assertThat(map.size()).isEqualTo(200);
    }

    @Test
    void shouldDecodeOnlyWhatTheCallerReceives() {
        try (ReplicatedMap<String, NewState> newer = node.map("orders", String.class, NewState.class)) {
            IntStream.range(0, 8).forEach(i -> newer.asMap().put("new " + i, NewState.REFUNDED));
            newer.asMap().putAll(Map.of("open", NewState.OPEN, "paid", NewState.PAID));
        }
        final ReplicatedMap<String, OldState> older = node.map("orders", String.class, OldState.class);
        final Map<String, OldState> map = older.asMap();

        assertThatThrownBy(() -> map.get("new 0")).isInstanceOf(UnreadableMessageException.class);
        assertThat(map.put("new 0", OldState.PAID)).isNull();
        assertThatThrownBy(() -> map.remove("new 1")).isInstanceOf(UnreadableMessageException.class);
        assertThat(map.keySet().remove("new 1")).isTrue();
        assertThat(map.get("new 0")).isEqualTo(OldState.PAID);
        assertThat(map.containsKey("new 1")).isFalse();
        assertThat(map.containsKey("new 2")).isTrue();
        assertThat(map.containsValue(OldState.OPEN)).isTrue();
        assertThat(map.remove("new 2", OldState.PAID)).isFalse();
        assertThat(get(older.replace("new 2", Place.NONE, OldState.PAID))).isEmpty();
        assertThat(get(older.remove("new 2", Place.NONE))).isFalse();
        assertThat(older.local().keys()).hasSize(9);
        assertThat(older.local().containsKey("new 2")).isTrue();
        assertThat(map.keySet().remove("new 2")).isTrue();
        assertThat(map.entrySet().removeIf(entry -> entry.getKey().equals("new 3")))
                .isTrue();
        assertThat(map.values().removeAll(List.of(OldState.OPEN))).isTrue();
        assertThatThrownBy(() -> map.values().removeIf(OldState.PAID::equals))
                .isInstanceOf(UnreadableMessageException.class);
        assertThat(List.copyOf(map.keySet())).containsExactly("new 4", "new 5", "new 6", "new 7");

        final Iterator<OldState> values = map.values().iterator();
        assertThatThrownBy(values::next).isInstanceOf(UnreadableMessageException.class);
        values.remove();
        assertThat(map.size()).isEqualTo(3);
        map.clear();
        assertThat(map.size()).isZero();
    }

    @Test
    void shouldTellAListenerOfTheEntriesBesideOneThatItCannotRead() throws Exception {
        try (ReplicatedMap<String, NewState> newer = node.map("followed", String.class, NewState.class)) {
            newer.asMap().putAll(Map.of("a/1", NewState.REFUNDED, "a/2", NewState.OPEN));
        }
        final ReplicatedMap<String, OldState> map = node.map("followed", String.class, OldState.class);
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        map.watchPrefix("a/", (key, entry) -> told.add(key));
        assertThat(told.take()).isEqualTo("a/2");

        map.watch("a/1", entry -> told.add("key"));
        get(map.put("a/1", OldState.PAID));

        assertThat(List.of(told.take(), told.take())).containsExactlyInAnyOrder("a/1", "key");
    }

    /** Allocated bytes do not depend on the load of the machine. */
    @Test
    void shouldSpendNothingOnWatchersOfOtherKeys() {
        final ReplicatedMap<String, String> map = open("watched", String.class);
        final long alone = bytesOfWrites(map);
        final CountDownLatch allTold = new CountDownLatch(5_000);
        for (int i = 0; i < 5_000; i++) {
            map.watchPrefix("user " + i + "/", (key, entry) -> {});
            map.watch("user " + i, entry -> allTold.countDown());
        }
        Uninterruptibles.awaitUninterruptibly(allTold);

        assertThat(bytesOfWrites(map)).isLessThan(2 * alone);
    }

    /** The least of several rounds, because one round also counts whatever else the JVM's threads do meanwhile. */
    private static long bytesOfWrites(final ReplicatedMap<String, String> map) {
        return IntStream.range(0, 5)
                .mapToLong(round -> bytesOfOneRound(map))
                .min()
                .orElseThrow();
    }

    private static long bytesOfOneRound(final ReplicatedMap<String, String> map) {
        final var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        get(map.put("user x", ""));
        final long[] ids = threads.getAllThreadIds();
        final long[] before = threads.getThreadAllocatedBytes(ids);
        IntStream.range(0, 300).forEach(i -> get(map.put("user x", "")));
        final long[] after = threads.getThreadAllocatedBytes(ids);
        return IntStream.range(0, ids.length)
                .mapToLong(i -> Math.max(0, after[i] - before[i]))
                .sum();
    }

    @Test
    void shouldRefuseASecondOpenOfADurableMapAtOnce() {
        final MapSettings<String, Long> settings = MapSettings.of(String.class, Long.class);
        final ReplicatedMap<String, Long> first = ReplicatedMap.open(node.totemic(), "twice", settings);
        first.asMap().put("a", 1L);

        assertThatThrownBy(() -> ReplicatedMap.open(node.totemic(), "twice", settings))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("is open on this node already");

        assertThat(node.isReady()).isTrue();
        first.close();
        assertThat(ReplicatedMap.open(node.totemic(), "twice", settings).asMap())
                .containsEntry("a", 1L);
    }

    @Test
    void shouldServeASecondOpenOfWhatIsInMemory() throws Exception {
        open("shared", Long.class).asMap().put("a", 1L);
        assertThat(open("shared", Long.class).asMap()).containsEntry("a", 1L);

        try (Locks one = Locks.open(node.totemic(), "twice");
                Locks other = Locks.open(node.totemic(), "twice")) {
            final Locks.Held held = (Locks.Held) one.tryLock("a", Mode.EXCLUSIVE, null);
            assertThat(other.tryLock("a", Mode.EXCLUSIVE, Duration.ofMillis(100)))
                    .isInstanceOf(Locks.NotHeld.class);
            held.close();
            ((Locks.Held) other.tryLock("a", Mode.EXCLUSIVE, null)).close();
            assertThat(node.isReady()).isTrue();
        }
    }
}
