/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.TotemicNode;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockTable;
import io.totemic.lock.engine.LockType;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.members.Members;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.group.SendOptions;
import io.totemic.stream.GroupStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An actor joins, subscribes and acquires in its setup, which each of its restarts runs again. */
final class RestartedListenersTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");

    private sealed interface Message {}

    private record Fail() implements Message {}

    private record Order(GroupEvent<String> event) implements Message {}

    private record Price(GroupEvent<Integer> event) implements Message {}

    private record Other(Object content) implements Message {}

    private final List<Message> heard = new ArrayList<>();

    static Stream<SupervisorStrategy> restarts() {
        return Stream.of(
                SupervisorStrategy.restart(),
                SupervisorStrategy.restart().withStopChildren(false),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofMillis(200), 0));
    }

    static Stream<SupervisorStrategy> strategies() {
        return Stream.concat(restarts(), Stream.of(SupervisorStrategy.resume()));
    }

    private Behavior<Message> supervised(
            final SupervisorStrategy strategy, final Consumer<ActorContext<Message>> setup) {
        return Behaviors.supervise(Behaviors.<Message>setup(context -> {
                    setup.accept(context);
                    return Behaviors.receiveMessage(message -> {
                        if (message instanceof Fail
                                || (message instanceof Order order
                                        && valuesOf(order.event).contains("bad"))) {
                            throw new IllegalArgumentException("a planted failure");
                        }
                        heard.add(message);
                        return Behaviors.same();
                    });
                }))
                .onFailure(strategy);
    }

    private static <T> List<T> valuesOf(final GroupEvent<T> event) {
        return event instanceof GroupEvent.Delivered<T> delivered ? List.of(delivered.message()) : List.of();
    }

    private <T> List<T> heard(final Class<T> type) {
        return heard.stream()
                .map(message -> message instanceof Other other ? other.content : message)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private List<String> orders() {
        return heard(Order.class).stream()
                .flatMap(order -> valuesOf(order.event).stream())
                .toList();
    }

    private static <T> Group<T> join(final SimulatedCluster cluster, final String group, final Class<T> type) {
        return cluster.await(
                cluster.totemic(2)
                        .join(
                                group,
                                type,
                                cluster.probe(GroupEvent.<T>classOf()).ref()),
                LONG);
    }

    private static ActorSystem<Void> systemOf(final SimulatedCluster cluster) {
        final List<ActorSystem<Void>> systems = new ArrayList<>();
        cluster.spawn(
                1,
                "streams",
                node -> Behaviors.<Message>setup(context -> {
                    systems.add(context.getSystem());
                    return Behaviors.ignore();
                }));
        cluster.runUntil(() -> !systems.isEmpty(), LONG);
        return systems.get(0);
    }

    @ParameterizedTest
    @MethodSource("strategies")
    void shouldHandleEachOrderOnceAsOneMember(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            heard.clear();
            cluster.start()
                    .awaitOneRing()
                    .spawn(
                            1,
                            "listener",
                            node -> supervised(
                                    strategy,
                                    context -> node.join(
                                            "orders",
                                            String.class,
                                            context.messageAdapter(GroupEvent.classOf(), Order::new))));
            final Group<String> orders = join(cluster.runFor(SECOND), "orders", String.class);

            for (final String order : List.of("a", "bad", "b", "bad", "bad", "c")) {
                orders.multicast(order);
            }
            cluster.runFor(SECOND);
            orders.multicast("d");
            cluster.runFor(SECOND);

            assertThat(orders()).containsExactly("a", "b", "c", "d");
            assertThat(cluster.await(cluster.totemic(2).groups(), LONG).get("orders"))
                    .hasSize(2);
        });
    }

    @Test
    void shouldMakeANewMemberOfAListenerThatHasLeft() {
        THREE.check(cluster -> {
            final TotemicNode node = cluster.start().awaitOneRing().totemic(1);
            final ActorRef<GroupEvent<String>> listener =
                    cluster.probe(GroupEvent.<String>classOf()).ref();
            final Group<String> first = cluster.await(node.join("orders", String.class, listener), LONG);

            first.leave();
            final Group<String> second = cluster.await(node.join("orders", String.class, listener), LONG);

            assertThat(cluster.await(node.groups(), LONG).get("orders"))
                    .containsExactly(second.self())
                    .doesNotContain(first.self());
        });
    }

    @Test
    void shouldGiveOneActorTheTypeOfEachOfItsGroups() {
        THREE.check(cluster -> {
            heard.clear();
            cluster.start()
                    .awaitOneRing()
                    .spawn(
                            1,
                            "listener",
                            node -> supervised(SupervisorStrategy.restart(), context -> {
                                node.join("orders", String.class, context.getSelf(), Order::new);
                                node.join("prices", Integer.class, context.getSelf(), Price::new);
                            }))
                    .tell(new Fail());

            join(cluster.runFor(SECOND), "orders", String.class).multicast("a book");
            join(cluster, "prices", Integer.class).multicast(7);
            cluster.runFor(SECOND);

            assertThat(orders()).containsExactly("a book");
            assertThat(heard(Price.class))
                    .flatMap(price -> valuesOf(price.event))
                    .containsExactly(7);
        });
    }

    @ParameterizedTest
    @MethodSource("restarts")
    @Tag("full")
    @Tag("virtual")
    void shouldTellARestartedActorWhereItStandsAndEachChangeOnce(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            final var maps = cluster.openOnEach(
                    node -> ReplicatedMap.open(node, "stock", MapSettings.ofInMemory(String.class, String.class)));
            final Members members = Members.open(cluster.start().awaitOneRing().totemic(1), Map.of());
            final ActorRef<LockTable.Command> table =
                    cluster.spawn(1, "table", node -> LockTable.create(node, "tools"));
            final ActorRef<Message> actor = cluster.spawn(
                    1,
                    "owner",
                    node -> supervised(strategy, context -> {
                        // Pekko tries the latest adapter first.
                        maps.on(1)
                                .watch(context.messageAdapter(Object.class, Other::new)
                                        .narrow());
                        node.join("orders", String.class, context.getSelf(), Order::new);
                        node.quorum().subscribe(context.messageAdapter(VerdictChanged.class, Other::new));
                        members.subscribe(context.messageAdapter(Members.View.class, Other::new));

                        table.tell(new LockTable.Acquire(
                                "saw",
                                LockTable.Mode.EXCLUSIVE,
                                context.messageAdapter(LockTable.Event.class, Other::new)));
                    }));
            cluster.runFor(Duration.ofSeconds(15));

            for (int restart = 0; restart < 2; restart++) {
                heard.clear();
                actor.tell(new Fail());
                cluster.runFor(SECOND);
                assertThat(heard(Order.class))
                        .singleElement()
                        .extracting(Order::event)
                        .isInstanceOf(GroupEvent.ConfigurationChanged.class);
                List.of(VerdictChanged.class, Members.View.class, ReplicatedMap.Event.class, LockTable.Granted.class)
                        .forEach(type ->
                                assertThat(heard(type)).as(type.getName()).hasSize(1));
            }

            heard.clear();
            members.describe(Map.of("role", "worker"));
            maps.on(2).put("nails", "7");
            cluster.runFor(SECOND);
            assertThat(heard(Members.View.class)).hasSize(1);
            assertThat(heard(ReplicatedMap.Event.class)).hasSize(1);
            cluster.leave(3).runFor(Duration.ofSeconds(5));
            assertThat(heard(VerdictChanged.class))
                    .filteredOn(changed ->
                            changed.verdict().isQuorate() && changed.members().size() == 2)
                    .hasSize(1);
        });
    }

    @Test
    void shouldGrantALockAgainThatIsRequestedRightAfterItsRelease() {
        THREE.check(cluster -> {
            cluster.start().awaitOneRing();
            final ActorRef<LockTable.Command> table =
                    cluster.spawn(1, "table", node -> LockTable.create(node, "tools"));
            final ActorRef<LockTable.Command> lock =
                    cluster.spawn(1, "lock", node -> LockType.tableOfSingleton(node, "saw", Optional.empty()));
            final Probe<LockTable.Event> ofTable = cluster.probe(LockTable.Event.class);
            final Probe<LockTable.Event> ofLock = cluster.probe(LockTable.Event.class);

            for (int round = 0; round < 2; round++) {
                table.tell(new LockTable.Release("saw", ofTable.ref()));
                table.tell(new LockTable.Acquire("saw", LockTable.Mode.EXCLUSIVE, ofTable.ref()));
                lock.tell(new LockTable.Release(Candidate.KEY, ofLock.ref()));
                lock.tell(new LockTable.Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, ofLock.ref()));
                cluster.runFor(Duration.ofSeconds(15));
            }

            List.of(ofTable, ofLock)
                    .forEach(owner -> assertThat(owner.received())
                            .extracting(event -> event.getClass().getSimpleName())
                            .containsExactly("Granted", "Released", "Granted"));
        });
    }

    @Test
    void shouldLeaveNoMemberBehindWhenASourceIsRestarted() {
        THREE.check(cluster -> {
            final List<String> handled = new ArrayList<>();
            final TotemicNode node = cluster.start().awaitOneRing().totemic(1);
            final Duration pause = Duration.ofMillis(100);
            RestartSource.withBackoff(
                            RestartSettings.create(pause, pause, 0),
                            () -> GroupStreams.source(node, "orders", String.class)
                                    .mapConcat(RestartedListenersTest::valuesOf)
                                    .map(order -> order + Integer.parseInt(order)))
                    .runForeach(handled::add, systemOf(cluster));
            final Group<String> orders = join(cluster, "orders", String.class);

            for (final String order : List.of("1", "bad", "2", "bad", "3")) {
                cluster.runFor(SECOND);
                orders.multicast(order);
            }
            cluster.runFor(SECOND);

            assertThat(handled).containsExactly("11", "22", "33");
            assertThat(cluster.await(node.groups(), LONG).get("orders")).hasSize(2);
        });
    }

    @Test
    void shouldLetASinkThatDemandsQuorumWaitThroughAChangeOfTheRing() {
        THREE.check(cluster -> {
            final Group<Integer> prices = join(cluster.start().awaitOneRing(), "prices", Integer.class);
            final CompletionStage<Done> sent = Source.tick(Duration.ZERO, Duration.ofMillis(10), 7)
                    .take(400)
                    .runWith(GroupStreams.sink(prices, SendOptions.AGREED.demandingQuorum()), systemOf(cluster));

            cluster.runFor(SECOND).crash(3);

            assertThat(cluster.await(sent, LONG)).isEqualTo(Done.getInstance());
        });
    }
}
