/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import static io.totemic.simulation.terms.Party.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.totemic.TotemicNode;
import io.totemic.client.Coordinator;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.post.Recipient;
import io.totemic.post.Recipients;
import io.totemic.roles.Entities;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message reaches a singleton, a role or an entity from any node, at most once, and its sender learns the end. */
final class MessagesTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private record Request(int number, ActorRef<Integer> replyTo) {}

    /** Answers with its node. It stops after a negative number, and does not answer zero. */
    private static Behavior<Request> echo(final TotemicNode node, final Consumer<Integer> handled) {
        return Behaviors.receiveMessage(request -> {
            handled.accept(request.number);
            if (request.number != 0) {
                request.replyTo.tell(node.self().value());
            }
            return request.number < 0 ? Behaviors.stopped() : Behaviors.same();
        });
    }

    private static Recipient<Integer, Integer> singleton(final TotemicNode node, final List<Integer> handled) {
        return ClusterSingleton.start(
                node, "bank", Integer.class, Integer.class, Request::new, token -> echo(node, handled::add));
    }

    private static Recipients<Integer, Integer> entities(final TotemicNode node, final List<Integer> handled) {
        return Entities.start(
                node, "accounts", Integer.class, Integer.class, Request::new, (key, token) -> echo(node, handled::add));
    }

    /** Null if the call has succeeded. */
    private static Reason reasonOf(final SimulatedCluster cluster, final CompletionStage<?> call) {
        return cluster.await(
                call.handle(
                        (answer, failure) -> failure == null ? null : ((NotDoneException) failure.getCause()).reason()),
                MINUTE);
    }

    @Test
    void shouldKeepTheOrderAndLoseNothingWhileASingletonIsHandedOver() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final List<Integer> handled = new ArrayList<>();
            final Recipient<Integer, Integer> first = singleton(cluster.totemic(1), handled);
            final var bank = ClusterSingleton.reach(cluster.totemic(3), "bank", Integer.class, Integer.class);
            assertThat(cluster.await(bank.ask(1), MINUTE)).isEqualTo(1);
            singleton(cluster.totemic(2), handled);
            cluster.runFor(Duration.ofSeconds(5));

            final List<CompletionStage<?>> calls = new ArrayList<>();
            for (int number = 2; number <= 200; number++) {
                calls.add(number % 2 == 0 ? bank.tell(number) : bank.ask(number));
                if (number == 100) {
                    calls.add(first.closeAsync());
                }
                cluster.runFor(Duration.ofNanos(50_000));
            }

            // The first instance gets a second for what it was told.
            calls.forEach(call -> cluster.await(call, SECOND.multipliedBy(2)));
            assertThat(handled)
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, 200).boxed().toList());
            assertThat(cluster.await(bank.ask(201), SECOND)).isEqualTo(2);
            assertThat(reasonOf(cluster, first.tell(202))).isEqualTo(Reason.REFUSED);
        });
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldTellTheSenderWhatIsKnownOfAMessageThatIsGivenUp() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final List<Integer> handled = new ArrayList<>();
            final var bank = ClusterSingleton.reach(cluster.totemic(3), "bank", Integer.class, Integer.class);
            final var foreign = ClusterSingleton.reach(cluster.totemic(2), "bank", String.class, Integer.class);
            final Duration called = cluster.now();
            assertThat(reasonOf(cluster, bank.tell(1))).as("nobody runs it").isEqualTo(Reason.NOT_READY);
            assertThat(cluster.now().minus(called)).isLessThan(Duration.ofSeconds(32));
            bank.tell(2).toCompletableFuture().cancel(false);
            singleton(cluster.totemic(1), handled);

            assertThat(reasonOf(cluster, bank.tell(3))).isNull();
            assertThat(reasonOf(cluster, foreign.ask("no number"))).isEqualTo(Reason.REFUSED);
            assertThat(reasonOf(cluster, foreign.ask("x".repeat(2_000_000)))).isEqualTo(Reason.REFUSED);
            assertThat(reasonOf(cluster, bank.ask(0))).as("never answered").isEqualTo(Reason.UNKNOWN);
            final CompletionStage<Integer> open = bank.ask(0);
            cluster.runFor(SECOND).kill(1).runFor(SECOND);
            assertThat(open.toCompletableFuture()).isDone();
            assertThat(reasonOf(cluster, open)).isEqualTo(Reason.UNKNOWN);
            assertThat(handled).containsExactly(3, 0, 0);
        });
    }

    @Test
    void shouldAnswerOnlyWhenTheWritesOfTheStepAreMade() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final var map = cluster.coordinator(1).map("paid", String.class, String.class);
            cluster.await(map.setLimitBytes(2_000), MINUTE);
            final List<Recipients<String, Integer>> senders = new ArrayList<>();
            for (final int node : List.of(1, 2)) {
                final var paid = Coordinator.of(cluster.totemic(node)).map("paid", String.class, String.class);
                final Roles roles = Roles.open(
                        cluster.totemic(node),
                        "shops",
                        List.of("eu", "us"),
                        Redundancy.of(1, 1),
                        new Roles.Listener() {});
                senders.add(roles.receive(String.class, Integer.class, (work, value) -> {
                    paid.put(work, value);
                    return node;
                }));
                assertThatIllegalStateException()
                        .isThrownBy(() -> roles.receive(String.class, Integer.class, (work, value) -> 0));
            }

            final int eu = cluster.await(senders.get(0).ask("eu", "shoes"), MINUTE);
            final int us = cluster.await(senders.get(0).ask("us", "hats"), MINUTE);

            assertThat(List.of(eu, us)).containsExactlyInAnyOrder(1, 2);
            assertThat(map.asMap()).containsOnlyKeys("eu", "us");
            assertThat(reasonOf(cluster, senders.get(1).tell("eu", "x".repeat(5_000))))
                    .isEqualTo(Reason.UNKNOWN);
        });
    }

    @Test
    void shouldSpreadKeysEvenlyAndAlikeInAllReleases() {
        final List<String> workloads = List.of("a", "b", "c", "d");

        final Map<String, Long> counts = IntStream.range(0, 4_000)
                .mapToObj(number -> Roles.workloadOf("customer " + number, workloads))
                .collect(Collectors.groupingBy(work -> work, Collectors.counting()));

        assertThat(counts.values()).hasSize(4).allMatch(count -> count > 900 && count < 1_100);
        assertThat(List.of("alice", "bob", "carol", "dave", "žofie").stream()
                        .map(key -> Roles.workloadOf(key, workloads)))
                .containsExactly("a", "b", "b", "d", "c");
    }

    @Test
    void shouldGiveTheMailboxOfAnEntityThatStopsToItsSuccessor() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final List<Integer> handled = new ArrayList<>();
            entities(cluster.totemic(1), handled);
            final var accounts = Entities.reach(cluster.totemic(2), "accounts", Integer.class, Integer.class);

            final List<Integer> numbers = List.of(1, -2, 3, -4, -5, 6);
            numbers.stream()
                    .map(number -> accounts.ask("alice", number))
                    .toList()
                    .forEach(call -> cluster.await(call, MINUTE));

            assertThat(handled).isEqualTo(numbers);
        });
    }

    @Test
    void shouldLetAnEntityThatIsLoadingHandleWhatItWasToldBeforeItsShardMoves() {
        Party.THREE_NODES.check(cluster -> {
            cluster.start().awaitOneRing();
            final List<Integer> handled = new ArrayList<>();
            final Request loaded = new Request(0, null);
            final Behavior<Request> slow = Behaviors.withStash(
                    10,
                    stash -> Behaviors.withTimers(timers -> {
                        timers.startSingleTimer(loaded, Duration.ofMillis(900));
                        return Behaviors.receiveMessage(request -> {
                            if (request.equals(loaded)) {
                                return stash.unstashAll(echo(cluster.totemic(1), handled::add));
                            }
                            stash.stash(request);
                            return Behaviors.same();
                        });
                    }));
            final Recipients<Integer, Integer> accounts = Entities.start(
                    cluster.totemic(1), "accounts", Integer.class, Integer.class, Request::new, (key, token) -> slow);

            cluster.await(accounts.tell("alice", 1), MINUTE);
            cluster.await(accounts.closeAsync(), MINUTE);

            assertThat(handled).containsExactly(1);
        });
    }

    @Test
    void shouldSayWhyAnEntityCannotStart() {
        Party.THREE_NODES.check(cluster -> {
            cluster.tolerate(ActorInitializationException.class).start().awaitOneRing();
            final Recipients<Integer, Integer> accounts = Entities.start(
                    cluster.totemic(1), "accounts", Integer.class, Integer.class, Request::new, (key, token) -> {
                        throw new IllegalStateException("no database");
                    });

            final Throwable told = cluster.await(accounts.ask("alice", 1).handle((answer, failure) -> failure), MINUTE);

            assertThat(told).hasMessageContainingAll("NOT_READY", "entities accounts", "no database");
        });
    }

    @Tag("slow")
    @Tag("virtual")
    @ParameterizedTest
    @ValueSource(strings = {"deploy", "kill", "cut", "pause"})
    void shouldHandleNoRequestTwiceAndEndEach(final String fault) {
        Party.THREE_NODES.count(2).check(cluster -> {
            cluster.start().awaitOneRing();
            final List<Integer> handled = new ArrayList<>();
            final Map<Integer, Recipients<Integer, Integer>> up = new TreeMap<>();
            List.of(1, 2, 3).forEach(node -> up.put(node, entities(cluster.totemic(node), handled)));
            cluster.await(up.get(1).ask("alice", 1), MINUTE);
            final Map<Integer, CompletableFuture<Integer>> calls = new HashMap<>();
            cluster.every(
                    Duration.ofMillis(20),
                    () -> up.values().forEach(accounts -> {
                        final int number = calls.size() + 2;
                        calls.put(
                                number,
                                accounts.ask("account " + number % 50, number).toCompletableFuture());
                    }));

            for (final int node : List.of(1, 2, 3)) {
                cluster.runFor(Duration.ofSeconds(2));
                final Party party = Party.Kind.NODE.on(cluster, node);
                switch (fault) {
                    case "cut" -> party.cutOff();
                    case "pause" -> party.pause(party.absence());
                    default -> {
                        // The callers of a process that is killed die with it.
                        final Recipients<Integer, Integer> ending = up.remove(node);
                        cluster.runFor(Duration.ofMillis(10));
                        if (fault.equals("kill")) {
                            cluster.kill(node);
                        } else {
                            cluster.leave(node).await(ending.closeAsync(), MINUTE);
                        }
                    }
                }
                cluster.runFor(party.absence()).heal();
                if (!up.containsKey(node)) {
                    up.put(node, entities(cluster.start(node).totemic(node), handled));
                }
                cluster.runFor(Duration.ofSeconds(8));
            }
            up.clear();
            cluster.runFor(Duration.ofSeconds(5));

            assertThat(handled).doesNotHaveDuplicates();
            assertThat(calls.values()).allMatch(CompletableFuture::isDone);
            final Map<Reason, List<Integer>> failed = calls.keySet().stream()
                    .filter(number -> calls.get(number).isCompletedExceptionally())
                    .collect(Collectors.groupingBy(number -> reasonOf(cluster, calls.get(number))));
            failed.values().forEach(numbers -> numbers.forEach(calls::remove));
            assertThat(new HashSet<>(handled)).containsAll(calls.keySet());
            assertThat(failed.getOrDefault(Reason.NOT_READY, List.of())).noneMatch(handled::contains);
            if (fault.equals("deploy")) {
                assertThat(failed).isEmpty();
            }
        });
    }
}
