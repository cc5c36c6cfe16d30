/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import static io.totemic.simulation.terms.Party.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.lock.Election;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LeaderElection;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of a leader runs once, and only the work of a term ends with it. */
final class LeadersWorkTest {

    private static final Duration A_WHILE = Duration.ofSeconds(10);

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldEndTheWorkOfATermBeforeTheNextBeginsWithAGreaterToken(final Party.Kind kind) {
        Party.THREE_NODES.check(cluster -> {
            kind.start(cluster);
            final Party leader = kind.on(cluster, 1);
            final AtomicInteger workers = new AtomicInteger();
            final List<Place> tokens = new ArrayList<>();
            final Election election = leader.coordinator().election("billing");
            election.run(term -> {
                workers.incrementAndGet();
                tokens.add(term.token());
                try {
                    Thread.sleep(Long.MAX_VALUE);
                } finally {
                    Thread.sleep(3_000);
                    workers.decrementAndGet();
                }
            });
            cluster.always("one thread works", () -> workers.get() <= 1);
            cluster.runUntil(() -> tokens.size() == 1, MINUTE).runFor(Duration.ofSeconds(3));

            leader.pause(Duration.ofMillis(kind == Party.Kind.NODE ? 850 : 9_500));
            cluster.runUntil(() -> tokens.size() == 2, MINUTE);
            election.resign();
            cluster.runUntil(() -> tokens.size() == 3, MINUTE);

            assertThat(tokens).isSorted().doesNotHaveDuplicates();
            assertThatIllegalStateException().isThrownBy(() -> election.run(term -> {}));
            election.close();
            cluster.runUntil(() -> workers.get() == 0, A_WHILE);
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldPassTheOfficeOnWhenItsWorkReturns(final Party.Kind kind) {
        Party.THREE_NODES.check(cluster -> {
            kind.start(cluster);
            final List<Integer> leaders = new ArrayList<>();
            for (final int node : List.of(1, 2)) {
                kind.on(cluster, node).coordinator().election("billing").run(term -> leaders.add(node));
            }

            cluster.runUntil(() -> !leaders.isEmpty(), MINUTE).runFor(A_WHILE);

            assertThat(leaders).contains(1, 2).hasSizeBetween(10, 24);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"leave", "kill", "crash"})
    @Tag("full")
    @Tag("virtual")
    void shouldLeadWithoutABreakWhileAnotherNodeRestarts(final String how) {
        Party.THREE_NODES.check(cluster -> {
            Party.Kind.NODE.start(cluster);
            final List<String> calls = new ArrayList<>();
            final Election election = cluster.coordinator(1).election("billing", new LeaderElection.Listener() {
                @Override
                public void onDeposed() {
                    calls.add("deposed");
                }
            });
            cluster.runUntil(election::isLeader, MINUTE).runFor(Duration.ofSeconds(3));
            cluster.always("node 1 leads", election::isLeader);

            switch (how) {
                case "leave" -> cluster.leave(2);
                case "kill" -> cluster.kill(2);
                default -> cluster.crash(2);
            }
            cluster.runFor(Duration.ofSeconds(5)).start(2).runFor(A_WHILE);

            assertThat(calls).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseTheWritesOfAFormerLeaderUntilItAsksAgain(final Party.Kind kind) {
        Party.THREE_NODES.check(cluster -> {
            kind.start(cluster);
            final Party leader = kind.on(cluster, 1);
            final CompletableFuture<Void> back = new CompletableFuture<>();
            final AtomicInteger asked = new AtomicInteger();
            final List<CompletionStage<?>> threads = new ArrayList<>();
            for (final boolean asksAgain : List.of(true, false)) {
                threads.add(leader.thread(totemic -> {
                    final Map<String, Long> map =
                            totemic.map("numbers", String.class, Long.class).asMap();
                    final Election election = totemic.election("billing");
                    while (!election.isLeader()) {
                        Thread.sleep(100);
                    }
                    asked.incrementAndGet();
                    back.join();
                    for (int attempt = 0; attempt < 2; attempt++) {
                        assertThatThrownBy(() -> map.put("invoice", 1L))
                                .isInstanceOf(NotDoneException.class)
                                .hasMessageContaining("election billing", "ask again");
                        Thread.sleep(10_000);
                    }
                    if (asksAgain) {
                        assertThat(election.isLeader()).isTrue();
                    } else {
                        // A thread of a pool may never ask again.
                        Thread.sleep(11_000);
                    }
                    map.put("invoice", 2L);
                }));
            }
            cluster.runUntil(() -> asked.get() == 2, MINUTE);

            leader.cutOff();
            cluster.runFor(leader.absence());
            leader.heal();
            cluster.runFor(A_WHILE);
            back.complete(null);

            threads.forEach(thread -> cluster.await(thread, MINUTE));
        });
    }

    /** A client loses its locks with its session, whose end leaves any write that is under way unknown. */
    @Test
    void shouldNotEndTheWritesOfOtherThreadsWithALockOrAnOfficeThatRunsItsWork() {
        Party.THREE_NODES.check(cluster -> {
            Party.Kind.NODE.start(cluster);
            final Party party = Party.Kind.NODE.on(cluster, 1);
            final SharedMap<String, String> map = party.coordinator().map("values", String.class, String.class);
            cluster.await(map.put("begun", ""), MINUTE);
            final AtomicInteger terms = new AtomicInteger();
            final CompletableFuture<Void> cut = new CompletableFuture<>();
            final CompletableFuture<CompletionStage<Place>> ofHolder = new CompletableFuture<>();
            party.coordinator().election("billing").run(term -> {
                terms.incrementAndGet();
                Thread.sleep(Long.MAX_VALUE);
            });
            party.thread(totemic -> {
                final FencedLock lock = totemic.lock("stock");
                lock.lock();
                terms.incrementAndGet();
                cut.join();
                ofHolder.complete(map.put("of the holder", ""));
                while (lock.isHeldByCurrentThread()) {
                    Thread.sleep(100);
                }
            });
            cluster.runUntil(() -> terms.get() == 2, MINUTE);

            party.cutOff();
            cut.complete(null);
            cluster.runFor(Duration.ofMillis(100));
            final CompletionStage<Place> unrelated = map.put("in a future", "");
            final CompletionStage<?> blocking =
                    party.thread(totemic -> map.asMap().putAll(Map.of("blocking", "")));
            cluster.runFor(party.absence());
            party.heal();

            cluster.await(unrelated, MINUTE);
            cluster.await(blocking, MINUTE);
            assertThat(ofHolder.join().toCompletableFuture()).isCompletedExceptionally();
            assertThat(map.asMap()).containsOnlyKeys("begun", "in a future", "blocking");
        });
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldGiveNoNumberTwiceThroughCuts() {
        Party.THREE_NODES.check(cluster -> {
            final List<Long> given = new ArrayList<>();
            final AtomicInteger leader = new AtomicInteger();
            cluster.start().startThreadOnEach("main", totemic -> {
                final Map<String, Long> numbers =
                        totemic.map("numbers", String.class, Long.class).asMap();
                final Election election = totemic.election("billing");
                while (true) {
                    try {
                        if (election.isLeader()) {
                            leader.set(cluster.currentNode());
                            final long next = numbers.getOrDefault("invoice", 0L) + 1;
                            numbers.put("invoice", next);
                            given.add(next);
                        }
                    } catch (final NotDoneException notGiven) {
                        // The next round asks again.
                    }
                    Thread.sleep(100);
                }
            });
            for (int round = 0; round < 10; round++) {
                final int before = given.size();
                cluster.runUntil(() -> given.size() > before + 3, MINUTE);
                Party.Kind.NODE.on(cluster, leader.get()).cutOff();
                cluster.runFor(Duration.ofSeconds(4)).heal().runFor(Duration.ofSeconds(8));
            }

            assertThat(given).doesNotHaveDuplicates();
        });
    }
}
