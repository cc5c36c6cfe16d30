/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ClientSite;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What transactions and stores promise, on a real node and on its client. */
@Tag("full")
@Timeout(120)
final class TransactionContractTest {

    private static final AtomicInteger NAMES = new AtomicInteger();

    private static EmbeddedNode node;
    private static TotemicClient client;

    enum Side {
        NODE,
        CLIENT
    }

    record Receipt(String from, long amount) {}

    record Narrow(String from) {}

    private final String name = "bank " + NAMES.incrementAndGet();
    private Coordinator totemic;
    private SharedStore bank;
    private SharedMap<String, Long> balances;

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

    private void open(final Side side) {
        node.store(name);
        totemic = side == Side.NODE ? node : client;
        bank = totemic.store(name);
        balances = bank.map("balances", String.class, Long.class);
        balances.asMap().putAll(Map.of("ada", 100L, "ben", 100L));
    }

    private static <T> T await(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private long transfer(final Transaction tx, final String from, final String to, final long amount) {
        final long left = balances.get(tx, from).orElseThrow() - amount;
        balances.put(tx, from, left);
        balances.put(tx, to, balances.get(tx, to).orElse(0L) + amount);
        return left;
    }

    @ParameterizedTest
    @EnumSource
    void shouldListAMapWithOtherKeysAsText(final Side side) {
        open(side);
        final SharedMap<Long, String> orders = bank.map("orders", Long.class, String.class);
        final SharedMap<String, String> asText = bank.map("orders", String.class, String.class);
        orders.asMap().put(9L, "tea");

        final Map<String, String> page = bank.transactAndWait(tx -> {
            orders.put(tx, 10L, "milk");
            return asText.readPage(tx, "", 5);
        });

        assertThat(page).containsExactly(Map.entry("10", "milk"), Map.entry("9", "tea"));
        assertThatThrownBy(() -> bank.transactAndWait(tx -> orders.countPrefix(tx, 1L)))
                .hasMessageContaining("opened with String.class");
        final SharedMap<Long, Receipt> mistyped = bank.map("balances", Long.class, Receipt.class);
        balances.asMap().put("7", 1L);
        assertThatThrownBy(() -> bank.transactAndWait(tx -> mistyped.get(tx, 7L)))
                .hasMessageContaining("the value of 7 in map balances of " + name);
    }

    @ParameterizedTest
    @EnumSource
    void shouldChangeSeveralMapsAndPassOnAJobAndAnEvent(final Side side) throws InterruptedException {
        open(side);
        final SharedMap<UUID, Receipt> receipts = bank.map("receipts", UUID.class, Receipt.class);
        final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();
        node.queue(name, Receipt.class).work(1, job -> arrived.add(job.id() + job.value()));
        node.topic(name, Receipt.class).subscribe(From.oldest(), "", (place, key, value) -> arrived.add(key + value));
        final WorkQueue<Receipt> mails = totemic.queue(name, Receipt.class);
        final Topic<Receipt> news = totemic.topic(name, Receipt.class);
        final UUID id = new UUID(1, 2);
        final Receipt receipt = new Receipt("ada", 30);

        final long left = bank.transactAndWait(tx -> {
            receipts.put(tx, id, receipt);
            mails.put(tx, "job ", receipt);
            news.publish(tx, "event ", receipt);
            return transfer(tx, "ada", "ben", 30);
        });

        assertThat(left).isEqualTo(70);
        assertThat(Map.copyOf(balances.asMap())).isEqualTo(Map.of("ada", 70L, "ben", 130L));
        assertThat(Map.copyOf(receipts.asMap())).isEqualTo(Map.of(id, receipt));
        assertThat(List.of(arrived.take(), arrived.take()))
                .containsExactlyInAnyOrder("job " + receipt, "event " + receipt);
    }

    @ParameterizedTest
    @EnumSource
    void shouldSeeItsOwnChanges(final Side side) {
        open(side);

        assertThat(await(bank.<Long>transact(tx -> transfer(tx, "ada", "ada", 30))))
                .isEqualTo(70);
        assertThat(balances.asMap().get("ada")).isEqualTo(100);
        assertThat(balances.<List<?>>transactAndWait(tx -> {
                    balances.removePrefix(tx, "a");
                    balances.put(tx, "abe", 1L);
                    balances.put(tx, "cy", 2L);
                    return List.of(
                            balances.readPage(tx, "", 2),
                            balances.readPage(tx, "", "ben", 2),
                            balances.countPrefix(tx, ""),
                            balances.getAll(tx, List.of("ada", "ben")));
                }))
                .isEqualTo(List.of(Map.of("abe", 1L, "ben", 100L), Map.of("cy", 2L), 3, Map.of("ben", 100L)));
        assertThat(await(balances.read()).keys()).containsExactly("abe", "ben", "cy");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunAgainAfterAPhantomOrAChangeOfAKeyThatItOnlyRead(final Side side) {
        open(side);
        final SharedMap<String, Long> rival = node.store(name).map("balances", String.class, Long.class);
        final Deque<String> written = new ArrayDeque<>(List.of("carl", "ada"));

        final long sum = bank.transactAndWait(tx -> {
            final long seen = balances.get(tx, "ada").orElseThrow()
                    + balances.readPage(tx, "c", 9).values().stream()
                            .mapToLong(each -> each)
                            .sum();
            if (!written.isEmpty()) {
                await(CompletableFuture.runAsync(() -> rival.asMap().put(written.remove(), 7L)));
            }
            balances.put(tx, "sum", seen);
            return seen;
        });

        assertThat(List.of(sum, balances.asMap().get("sum"))).containsOnly(14L);
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoseNoTransferOfManyCallers(final Side side) {
        open(side);

        IntStream.range(0, 300)
                .mapToObj(i -> bank.transact(tx -> transfer(tx, i % 3 == 0 ? "ada" : "ben", "shop " + i % 7, 1)))
                .toList()
                .forEach(TransactionContractTest::await);

        assertThat(balances.asMap()).containsEntry("ada", 0L).containsEntry("ben", -100L);
        assertThat(balances.asMap().values().stream().mapToLong(each -> each).sum())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void shouldChangeNothingIfTheFunctionThrowsOrForgetsItsTransaction(final Side side) {
        open(side);
        final Topic<String> news = totemic.topic(name, String.class);
        final List<Consumer<Transaction>> mistakes = List.of(
                tx -> balances.put("ada", 1L),
                tx -> news.publish("forgotten", ""),
                tx -> balances.asMap().get("ben"),
                tx -> bank.transactAndWait(inner -> 0),
                tx -> {
                    throw new IllegalStateException("overdrawn without that transaction");
                });

        for (final Consumer<Transaction> mistake : mistakes) {
            assertThatThrownBy(() -> bank.transactAndWait(tx -> {
                        transfer(tx, "ada", "ben", 30);
                        mistake.accept(tx);
                        return 0;
                    }))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("without that transaction");
        }
        final Transaction kept = bank.transactAndWait(tx -> tx);
        assertThatThrownBy(() -> balances.put(kept, "ada", 1L)).hasMessageContaining("only in its function");
        final SharedMap<String, Long> apart = totemic.map(name + " apart", String.class, Long.class);
        assertThatThrownBy(() -> bank.transactAndWait(tx -> apart.get(tx, "ada")))
                .hasMessageContaining("maps of one store");
        assertThat(balances.asMap().values()).containsOnly(100L);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheFieldsThatItsClassLacks(final Side side) {
        open(side);
        final Coordinator other = side == Side.NODE ? client : node;
        final var wide =
                other.store(name).map("receipts", Long.class, Receipt.class).asMap();
        final SharedMap<Long, Narrow> narrow = bank.map("receipts", Long.class, Narrow.class);
        wide.put(1L, new Receipt("ada", 30));

        bank.transactAndWait(tx -> {
            narrow.put(tx, 1L, new Narrow(narrow.get(tx, 1L).orElseThrow().from() + "m"));
            return 0;
        });

        assertThat(wide.get(1L)).isEqualTo(new Receipt("adam", 30));
    }

    @ParameterizedTest
    @EnumSource
    void shouldShowAMapOfAStoreOnlyItsOwnEntries(final Side side) throws InterruptedException {
        open(side);
        final SharedMap<String, String> similar = bank.map("balances2", String.class, String.class);
        final BlockingQueue<Object> told = new LinkedBlockingQueue<>();
        await(similar.put("ada", "text"));
        balances.watchChanges("a", Place.NONE, changes -> told.add(List.of(changes.written(), changes.removed())));
        assertThat(told.take()).isEqualTo(List.of(Map.of("ada", 100L), Set.of()));

        assertThat(await(balances.add("ben", 1))).isEqualTo(101);
        assertThat(await(balances.update("ben", old -> old.orElseThrow() + 1)).value())
                .isEqualTo(102);
        assertThat(await(balances.readPage("", "ada", 9))).containsOnlyKeys("ben");
        assertThat(List.of(await(balances.countPrefix("")), balances.asMap().size()))
                .containsOnly(2);
        await(balances.removePrefix("a"));
        assertThat(told.take()).isEqualTo(List.of(Map.of(), Set.of("ada")));
        balances.asMap().clear();

        assertThat(await(balances.get("ben"))).isEmpty();
        assertThat(await(similar.get("ada")).orElseThrow().value()).isEqualTo("text");
        assertThatThrownBy(() -> await(similar.destroy())).hasMessageContaining("only with that store");
        assertThatThrownBy(() -> bank.map("balances", String.class, String.class))
                .hasMessageContaining("is open with");
        assertThatThrownBy(() -> bank.map("a/b", String.class, Long.class)).hasMessageContaining("slash");
        assertThatThrownBy(() -> bank.map("a", Receipt.class, Long.class)).hasMessageContaining("compound key");
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellWhichConditionHasFailed(final Side side) {
        open(side);
        final Entry<Long> ben = await(balances.get("ben")).orElseThrow();

        assertThat(await(balances.tryWrite(List.of(
                        Write.put("cy", 1L).ifAbsent(), Write.put("ben", 1L).ifAbsent()))))
                .isEqualTo(new ReplicatedMap.Unmet<>("ben", Optional.of(ben)));
        assertThat(await(balances.tryWrite(List.of(Write.put("cy", 1L).ifAbsent()))))
                .isInstanceOf(ReplicatedMap.Written.class);
    }
}
