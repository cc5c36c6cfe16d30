/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.Transaction;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeResources;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Transactions of whole clusters: their turns, their terms, and the way of their jobs and events. */
@Tag("full")
@Tag("virtual")
final class TransactionsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Party.MINUTE;

    private boolean isOver;

    private static SharedMap<String, Long> balancesOf(final Coordinator totemic) {
        return totemic.store("bank").map("balances", String.class, Long.class);
    }

    private static long add(
            final SharedMap<String, Long> map, final Transaction tx, final String key, final long more) {
        final long sum = map.get(tx, key).orElse(0L) + more;
        map.put(tx, key, sum);
        return sum;
    }

    /** Two nodes pay into one account without a pause. Returns how often a distant client runs this in 3 s. */
    private long besideBusyNodes(final BiFunction<SharedMap<String, Long>, Transaction, Long> function) {
        final AtomicLong made = new AtomicLong();
        Party.THREE_NODES.check(cluster -> {
            isOver = false;
            made.set(0);
            cluster.keepOn(1, 2, 3).start().awaitOneRing();
            final SimulatedClient client = cluster.client(3).delay(Duration.ofMillis(5));
            balancesOf(cluster.coordinator(1)).asMap().put("shop", 0L);
            for (final int node : List.of(1, 2)) {
                cluster.startThread(
                        node,
                        "payer",
                        totemic -> repeat(totemic, () -> {}, (map, tx) -> {
                            add(map, tx, "payer " + node, -1);
                            return add(map, tx, "shop", 1);
                        }));
            }
            client.startThread("payer", totemic -> repeat(totemic, made::incrementAndGet, function));
            cluster.runFor(SECOND.multipliedBy(3));
            isOver = true;
            cluster.runFor(SECOND);

            final Map<String, Long> all = balancesOf(cluster.coordinator(1)).asMap();
            assertThat(all.values().stream().mapToLong(each -> each).sum()).isZero();
            assertThat(List.of(all.get("payer 1"), all.get("payer 2"))).allMatch(balance -> balance < -100);
        });
        return made.get();
    }

    private void repeat(
            final Coordinator totemic,
            final Runnable onMade,
            final BiFunction<SharedMap<String, Long>, Transaction, Long> function) {
        final SharedMap<String, Long> balances = balancesOf(totemic);
        while (!isOver) {
            balances.transactAndWait(tx -> function.apply(balances, tx));
            onMade.run();
        }
    }

    @Test
    void shouldLetADistantClientMakeSeveralTransfersASecond() {
        assertThat(besideBusyNodes((map, tx) -> add(map, tx, "payer 3", -1) + add(map, tx, "shop", 1)))
                .isGreaterThan(4 * 3);
    }

    /** Each command takes a place, so the places count the writes and the claims of all nodes. */
    @Test
    void shouldShareWritesWhileNodesTakeTurns() {
        Party.THREE_NODES.check(cluster -> {
            isOver = false;
            final AtomicLong made = new AtomicLong();
            cluster.keepOn(1, 2, 3).start().awaitOneRing();
            final SharedMap<String, Long> balances = balancesOf(cluster.coordinator(1));
            final long first = cluster.await(balances.put("a", 0L), MINUTE).index();
            for (int thread = 0; thread < 24; thread++) {
                cluster.startThread(
                        1 + thread % 3,
                        "payer " + thread,
                        totemic -> repeat(
                                totemic,
                                made::incrementAndGet,
                                (map, tx) -> add(map, tx, "a", 1) + add(map, tx, "b", -1)));
            }
            cluster.runUntil(() -> made.get() >= 500, MINUTE);
            isOver = true;
            cluster.runFor(SECOND);

            assertThat(balances.asMap()).containsEntry("a", made.get());
            assertThat(cluster.await(balances.put("a", 0L), MINUTE).index() - first)
                    .isLessThan(made.get() / 2);
        });
    }

    @Test
    @Tag("slow")
    void shouldGiveATurnAtARange() {
        assertThat(besideBusyNodes((map, tx) -> {
                    final long sum = map.readPage(tx, "", 99).values().stream()
                            .mapToLong(each -> each)
                            .sum();
                    map.put(tx, "audit", sum);
                    return sum;
                }))
                .isGreaterThan(4 * 3);
    }

    @Test
    void shouldGiveATurnToATransactionWhoseKeysDependOnABusyOne() {
        assertThat(besideBusyNodes((map, tx) ->
                        add(map, tx, "invoice " + map.get(tx, "shop").orElseThrow(), 0)))
                .isGreaterThan(4 * 3);
    }

    @Test
    void shouldHoldUpNobodyWhoOnlyReadsAKeyOfItsTurn() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final SharedMap<String, Long> slow = balancesOf(cluster.coordinator(1));
            final SharedMap<String, Long> other = balancesOf(cluster.coordinator(2));
            final Semaphore steps = new Semaphore(0);
            other.asMap().put("fee", 1L);
            cluster.startThread(
                    1,
                    "slow",
                    totemic -> slow.transactAndWait(tx -> {
                        final long sum = add(slow, tx, "a", slow.get(tx, "fee").orElseThrow());
                        steps.acquireUninterruptibly();
                        return sum;
                    }));
            // The first run is overtaken before it writes, and the next two lose.
            for (int run = 0; run < 3; run++) {
                cluster.runFor(Duration.ofMillis(100)).await(other.add("a", 1), MINUTE);
                steps.release();
            }
            cluster.runFor(Duration.ofMillis(100));

            final CompletableFuture<?> reader = other.transact(
                            tx -> add(other, tx, "b", other.get(tx, "fee").orElseThrow()))
                    .toCompletableFuture();
            cluster.runFor(Duration.ofMillis(100));
            final CompletableFuture<?> writer =
                    other.transact(tx -> add(other, tx, "fee", 1)).toCompletableFuture();
            cluster.runFor(Duration.ofMillis(100));

            assertThat(reader).isCompleted();
            assertThat(writer).isNotDone();
            steps.release();
            cluster.await(writer, MINUTE);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotCommitAfterItsLockHasPassedOn(final Party.Kind parties) {
        Party.THREE_NODES.check(cluster -> {
            parties.start(cluster);
            final Party first = parties.on(cluster, 1);
            final Party second = parties.on(cluster, 2);
            final CompletableFuture<Void> running = new CompletableFuture<>();
            final CompletableFuture<Void> gate = new CompletableFuture<>();
            final CompletableFuture<Reason> refusal = new CompletableFuture<>();
            balancesOf(second.coordinator()).asMap().put("a", 0L);
            first.thread(totemic -> {
                final SharedMap<String, Long> map = balancesOf(totemic);
                totemic.lock("it").lock();
                try {
                    map.transactAndWait(tx -> {
                        map.put(tx, "a", 1L);
                        running.complete(null);
                        return gate.join();
                    });
                } catch (final NotDoneException e) {
                    refusal.complete(e.reason());
                }
            });
            cluster.await(running, MINUTE);

            first.cutOff();
            cluster.await(second.thread(totemic -> totemic.lock("it").lock()), MINUTE);
            first.heal();
            cluster.runFor(SECOND.multipliedBy(5));
            gate.complete(null);

            assertThat(cluster.await(refusal, MINUTE)).isEqualTo(Reason.NOT_READY);
            assertThat(balancesOf(second.coordinator()).asMap().get("a")).isZero();
        });
    }

    private static CompletionStage<Long> order(final Coordinator totemic) {
        final SharedMap<String, Long> balances = balancesOf(totemic);
        final WorkQueue<Long> jobs = totemic.queue("jobs", Long.class);
        return balances.transact(tx -> {
            final long number = add(balances, tx, "orders", 1);
            jobs.put(tx, number);
            return number;
        });
    }

    private static List<Long> consume(final SimulatedCluster cluster, final int node) {
        final List<Long> done = new ArrayList<>();
        cluster.coordinator(node).queue("jobs", Long.class).work(1, job -> done.add(job.value()));
        return done;
    }

    private static long stalledOn(final SimulatedCluster cluster, final int node) {
        final NodeResources resources = NodeServices.of(cluster.totemic(node)).resources();
        return resources.registry().inspect().stream()
                .mapToLong(replica -> resources.contentOf(replica).counts().getOrDefault("stalled", 0L))
                .sum();
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepJobsInOrderWhileTheQueueIsFullAndTheirNodeIsLost(final Party.Kind parties) {
        Party.THREE_NODES.check(cluster -> {
            parties.start(cluster);
            final Coordinator producer = parties.on(cluster, 1).coordinator();
            final WorkQueue<Long> jobs = cluster.coordinator(2).queue("jobs", Long.class);
            cluster.await(jobs.setLimitBytes(2_000), MINUTE);
            for (int i = 0; i < 40; i++) {
                cluster.await(order(producer), MINUTE);
            }
            cluster.kill(1).runFor(SECOND.multipliedBy(20));
            assertThat(cluster.await(jobs.counts(), MINUTE).ready()).isBetween(1, 10);
            assertThat(stalledOn(cluster, 3)).isBetween(30L, 39L);

            cluster.await(jobs.setLimitBytes(0), MINUTE);
            final List<Long> done = consume(cluster, 2);
            cluster.runFor(SECOND.multipliedBy(9));

            assertThat(stalledOn(cluster, 3)).isZero();
            assertThat(done).isEqualTo(LongStream.rangeClosed(1, 40).boxed().toList());
        });
    }

    /** The queue still has the mark of the first store. */
    @Test
    void shouldDeliverTheJobsOfAStoreThatWasDestroyedAndCreatedAgain() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final List<Long> done = consume(cluster, 2);
            for (int life = 0; life < 3; life++) {
                for (int i = life; i < 3; i++) {
                    cluster.await(order(cluster.coordinator(1)), MINUTE);
                }
                cluster.runFor(SECOND)
                        .await(cluster.coordinator(1).store("bank").destroy(), MINUTE);
                cluster.runFor(SECOND);
            }

            assertThat(done).containsExactly(1L, 2L, 3L, 1L, 2L, 1L);
        });
    }

    @Test
    void shouldCreateTheQueueOfAClientsFirstJob() {
        Party.THREE_NODES.check(cluster -> {
            Party.Kind.CLIENT.start(cluster);
            cluster.await(order(cluster.client(1).totemic()), MINUTE);
            cluster.runFor(SECOND.multipliedBy(5));

            final WorkQueue<Long> jobs = cluster.client(2).totemic().queue("jobs", Long.class);
            assertThat(cluster.await(jobs.counts(), MINUTE).ready()).isOne();
        });
    }

    @Test
    void shouldCommitOnlyKeysBesideANodeOfThePreviousRelease() {
        Party.THREE_NODES.check(cluster -> {
            cluster.act(new Action.Build(NodeId.of(3), Level.OLDEST)).start().awaitOneRing();
            final SharedMap<String, Long> balances = balancesOf(cluster.coordinator(1));

            assertThat(balances.<Long>transactAndWait(tx -> add(balances, tx, "a", 1) + add(balances, tx, "b", 1)))
                    .isEqualTo(2);
            assertThatThrownBy(() -> cluster.await(order(cluster.coordinator(1)), MINUTE))
                    .hasStackTraceContaining("needs release 0.7 on all nodes");
            assertThat(balances.asMap()).containsOnlyKeys("a", "b");
        });
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"}) // a class literal has no type arguments
    void shouldRunTheTransactionOfAnActor() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final ActorRef<ReplicatedMap.Command<String, Long>> actor = cluster.spawn(
                    1, "map", node -> ReplicatedMap.create(node, "it", MapSettings.of(String.class, Long.class)));
            cluster.coordinator(2).map("it", String.class, Long.class).asMap().put("a", 5L);
            final Probe<StatusReply<Long>> replies = (Probe) cluster.probe(StatusReply.class);

            for (int i = 0; i < 2; i++) {
                actor.tell(new ReplicatedMap.Transact<>(
                        (tx, map) -> {
                            final long moved = map.get(tx, "a").orElseThrow();
                            map.remove(tx, "a");
                            map.put(tx, "b", moved);
                            return moved;
                        },
                        replies.ref()));
                cluster.runFor(SECOND);
            }

            assertThat(replies.received().get(0).getValue()).isEqualTo(5);
            assertThat(replies.received().get(1).getError()).isInstanceOf(NoSuchElementException.class);
        });
    }
}
