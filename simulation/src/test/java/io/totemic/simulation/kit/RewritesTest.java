/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.UnreadableMessageException;
import io.totemic.client.Coordinator;
import io.totemic.lock.FencedLock;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 runs a release with one more field. The older release runs on node 2, or on a client of it. */
@Tag("full")
@Tag("virtual")
final class RewritesTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");
    private static final Account SIX = new Account(6);
    private static final NewAccount BEFORE = new NewAccount(5, 300);
    private static final NewAccount AFTER = new NewAccount(6, 300);

    record Account(long cents) {}

    record NewAccount(long cents, long reserved) {}

    private SimulatedCluster cluster;
    private Coordinator old;
    private SharedMap<String, NewAccount> newer;
    private SharedMap<String, Account> older;

    private void check(final boolean isOfClient, final Runnable test) {
        THREE.check(given -> {
            cluster = given.keepOn(2, 3).start().awaitOneRing();
            newer = cluster.coordinator(1).map("accounts", String.class, NewAccount.class);
            await(newer.read());
            old = isOfClient ? cluster.client(2).totemic() : cluster.coordinator(2);
            older = old.map("accounts", String.class, Account.class);
            await(older.read());
            test.run();
        });
    }

    private <T> T await(final CompletionStage<T> call) {
        return cluster.await(call, LONG);
    }

    private static void assertRefused(final ThrowingCallable call, final String text) {
        assertThatThrownBy(call).isInstanceOf(NotDoneException.class).hasMessageContainingAll("REFUSED", text);
    }

    private Throwable failureOf(final CompletionStage<?> call) {
        return await(call.handle((result, failure) -> failure));
    }

    /** Each is given a key, and the version that the newer release has got for it. */
    private Map<String, BiConsumer<String, Place>> rewrites() {
        final ConcurrentMap<String, Account> view = older.asMap();
        final Map<String, BiConsumer<String, Place>> calls = new LinkedHashMap<>();
        calls.put("replace by version", (key, version) -> await(older.replace(key, version, SIX)));
        calls.put(
                "writeAndWait",
                (key, version) -> older.writeAndWait(List.of(Write.put(key, SIX).ifVersion(version)), LONG));
        calls.put(
                "fenced write",
                (key, version) -> await(older.fencedBy("a", version)
                        .write(List.of(Write.put(key, SIX).ifVersion(version)))));
        calls.put("update", (key, version) -> await(older.update(key, account -> SIX)));
        calls.put(
                "ifPresent",
                (key, version) -> await(older.write(List.of(Write.put(key, SIX).ifPresent()))));
        calls.put("merge", (key, version) -> view.merge(key, SIX, (account, given) -> given));
        calls.put(
                "fenced compute",
                (key, version) -> older.fencedBy("b", version).asMap().compute(key, (same, account) -> SIX));
        calls.put("replace", (key, version) -> view.replace(key, SIX));
        calls.put("replace expected", (key, version) -> view.replace(key, view.get(key), SIX));
        calls.put(
                "setValue",
                (key, version) -> view.entrySet().stream()
                        .filter(entry -> entry.getKey().equals(key))
                        .forEach(entry -> entry.setValue(SIX)));
        calls.put("replaceAll", (key, version) -> view.replaceAll((same, account) -> SIX));
        return calls;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepUnknownFieldsAndLifetimes(final boolean isOfClient) {
        check(isOfClient, () -> {
            for (final Lifetime lifetime : List.of(Lifetime.EPHEMERAL, Lifetime.ttl(Duration.ofSeconds(10)))) {
                rewrites().forEach((name, call) -> {
                    final String key = name + lifetime;
                    call.accept(key, await(newer.put(key, BEFORE, lifetime)));
                    assertThat(newer.asMap().get(key)).as(name).isEqualTo(AFTER);
                });
            }
            final Place version = await(newer.put("for ever", BEFORE, Lifetime.EPHEMERAL));
            await(older.write(
                    List.of(Write.put("for ever", SIX).ifVersion(version).withLifetime(Lifetime.FOREVER))));

            cluster.leave(1).runFor(Duration.ofSeconds(15));

            assertThat(List.copyOf(older.asMap().keySet())).containsExactly("for ever");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepUnknownFieldsInAGetAndAPutUnderALock(final boolean isOfClient) {
        check(isOfClient, () -> {
            newer.asMap().putAll(Map.of("put", BEFORE, "putAll", BEFORE, "future", BEFORE, "plain", BEFORE));
            final FencedLock lock = old.lock("accounts");
            lock.lock();
            try {
                older.asMap(lock)
                        .put("put", new Account(older.asMap(lock).get("put").cents() + 1));
                older.asMap(lock).putAll(Map.of("putAll", SIX));
                await(older.fencedBy("other", lock.token()).put("future", SIX));
            } finally {
                lock.unlock();
            }
            older.asMap().put("plain", SIX);

            assertThat(Map.copyOf(newer.asMap()))
                    .isEqualTo(Map.of("put", AFTER, "putAll", AFTER, "future", AFTER, "plain", new NewAccount(6, 0)));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepThemUnderALockWithoutItsViewToo(final boolean isOfClient) {
        check(isOfClient, () -> {
            final List<String> keys = List.of("put", "putAll", "future", "writeAndWait");
            keys.forEach(key -> newer.asMap().put(key, BEFORE));
            final FencedLock lock = old.lock("accounts");
            lock.lock();
            try {
                older.asMap().put("put", new Account(older.asMap().get("put").cents() + 1));
                older.asMap().putAll(Map.of("putAll", SIX));
                await(older.put("future", SIX));
                older.writeAndWait(List.of(Write.put("writeAndWait", SIX)), LONG);
                assertRefused(
                        () -> older.writeAndWait(List.of(Write.put("put", SIX), Write.put("put", SIX)), LONG), "twice");
            } finally {
                lock.unlock();
            }

            assertThat(newer.asMap().values()).hasSameSizeAs(keys).containsOnly(AFTER);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepThemBehindACheckAndWhenAValueMoves(final boolean isOfClient) {
        check(isOfClient, () -> {
            newer.asMap().putAll(Map.of("checked", BEFORE, "from", BEFORE));
            final Entry<Account> checked = await(older.get("checked")).orElseThrow();
            final Entry<Account> moving = await(older.get("from")).orElseThrow();

            await(older.write(List.of(
                    Write.<String, Account>check("checked").ifVersion(checked.version()), Write.put("checked", SIX))));
            await(older.write(List.of(
                    Write.<String, Account>remove("from").ifVersion(moving.version()),
                    Write.put("to", moving.value()).ifAbsent())));

            assertThat(Map.copyOf(newer.asMap())).isEqualTo(Map.of("checked", AFTER, "to", BEFORE));
        });
    }

    /** Node 2 has not yet seen the version, and a client has never read it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotLetALaterWriteOvertakeOneThatMustReadFirst(final boolean isOfClient) {
        check(isOfClient, () -> {
            cluster.blockReplicas(2);
            final Place version = await(newer.put("a", BEFORE));
            final CompletionStage<Optional<Place>> first = older.replace("a", version, SIX);
            final CompletionStage<Place> second = older.put("b", SIX);
            cluster.unblockReplicas(2);

            assertThat(await(first).orElseThrow()).isLessThan(await(second));
            assertThat(newer.asMap().get("a")).isEqualTo(AFTER);
        });
    }

    record Renamed(long cents, long held) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAWriteThatWouldLoseAFieldAndMakeTheNextOne(final boolean isOfClient) {
        check(isOfClient, () -> {
            final SharedMap<String, Renamed> renamed = (isOfClient
                            ? cluster.client(2).totemic()
                            : cluster.coordinator(3))
                    .map("accounts", String.class, Renamed.class);
            await(renamed.read());
            cluster.blockReplicas(3);
            final Place version = await(newer.put("a", BEFORE));
            final CompletionStage<?> first = renamed.replace("a", version, new Renamed(5, 1));
            final CompletionStage<?> second = renamed.put("b", new Renamed(5, 1));
            cluster.unblockReplicas(3);

            assertThat(failureOf(first)).hasMessageContainingAll("REFUSED", "reserved", "held");
            await(second);
            assertRefused(() -> renamed.asMap().compute("a", (key, account) -> account), "reserved");
            assertThat(newer.asMap().get("a")).isEqualTo(BEFORE);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMatchAnExpectedValueOnlyIfItsUnknownFieldsAreTheSame(final boolean isOfClient) {
        check(isOfClient, () -> {
            final ConcurrentMap<String, Account> view = older.asMap();
            newer.asMap().put("a", new NewAccount(5, 0));
            final Account outdated = view.get("a");
            newer.asMap().put("a", BEFORE);

            assertThat(view.remove("a", outdated)).isFalse();
            assertThat(view.replace("a", outdated, SIX)).isFalse();
            assertThat(view.values().remove(outdated)).isFalse();
            assertThat(view.values().removeAll(List.of(outdated))).isFalse();
            assertThat(view.entrySet().removeAll(List.of(Map.entry("a", outdated))))
                    .isFalse();
            assertRefused(() -> view.remove("a", new Account(5)), "reserved");
            assertThat(newer.asMap().get("a")).isEqualTo(BEFORE);
            assertThat(view.remove("a", view.get("a"))).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAWriteThatChangesAKeyTwice(final boolean isOfClient) {
        check(isOfClient, () -> {
            final Place version = await(older.put("a", new Account(5)));
            final Write<String, Account> put = Write.put("a", SIX);
            final Write<String, Account> check =
                    Write.<String, Account>check("a").ifVersion(version);

            for (final List<Write<String, Account>> twice : List.of(
                    List.of(put.ifVersion(version), put.ifVersion(version)),
                    List.of(put.ifVersion(version), put),
                    List.of(Write.<String, Account>remove("a"), put.ifPresent()),
                    List.of(check, put, put))) {
                assertRefused(() -> older.writeAndWait(twice, LONG), "key a twice");
                assertThat(failureOf(older.write(twice))).hasMessageContaining("key a twice");
            }
            assertThat(failureOf(older.fencedBy("a", version).write(List.of(put, put))))
                    .hasMessageContaining("key a twice");
            assertThatThrownBy(() -> put.ifVersion(version).ifAbsent()).isInstanceOf(IllegalStateException.class);
            assertThat(await(older.write(List.of(put, check)))).isPresent();
            assertThat(await(older.write(List.of(put.ifVersion(version).ifPresent()))))
                    .isEmpty();
            assertThat(await(older.write(List.of(put, put)))).isPresent();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldThrowAtOnceIfAFunctionWritesItsOwnKey(final boolean isOfClient) {
        check(isOfClient, () -> {
            final ConcurrentMap<String, Account> view = older.asMap();
            for (final Runnable write : List.<Runnable>of(
                    () -> view.put("a", SIX),
                    () -> view.merge("a", SIX, (account, given) -> given),
                    () -> older.put("a", SIX),
                    () -> older.update("a", account -> SIX))) {
                assertThatThrownBy(() -> view.compute("a", (key, account) -> {
                            write.run();
                            return SIX;
                        }))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("key a must not write");
            }
            assertThat(failureOf(older.update("a", account -> view.put("a", SIX))))
                    .hasMessageContaining("key a must not write");
            assertThat(view.containsKey("a")).isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotThrowAfterAWriteOverAValueThatCannotBeRead(final boolean isOfClient) {
        check(isOfClient, () -> {
            final SharedMap<String, String> texts = cluster.coordinator(3).map("accounts", String.class, String.class);
            final Place version = await(texts.put("a", "text"));
            final ConcurrentMap<String, Account> view = older.asMap();

            assertThatThrownBy(() -> view.remove("a")).isInstanceOf(UnreadableMessageException.class);
            assertThatThrownBy(() -> view.replace("a", SIX)).isInstanceOf(UnreadableMessageException.class);
            assertThat(failureOf(older.replace("a", version, SIX))).hasMessageContaining("cannot be read here");
            assertThat(texts.asMap().get("a")).isEqualTo("text");
            assertThat(view.put("a", SIX)).isNull();
            assertThat(view.get("a")).isEqualTo(SIX);
        });
    }
}
