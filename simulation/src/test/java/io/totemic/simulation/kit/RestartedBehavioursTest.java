/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.members.Members;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.supervision.Supervised;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The behaviours that Totemic hands out fail under a supervisor of the application. */
final class RestartedBehavioursTest {
    private static final String STRATEGIES = "io.totemic.simulation.kit.RestartedListenersTest#strategies";
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");

    private record Fail() {}

    private static final class Failing<T> extends BehaviorInterceptor<T, T> {
        @SuppressWarnings("unchecked") // passes on whatever its actor accepts
        Failing() {
            super((Class<T>) Object.class);
        }

        @Override
        public Behavior<T> aroundReceive(
                final TypedActorContext<T> context, final T message, final ReceiveTarget<T> target) {
            if (message instanceof Fail) {
                throw new IllegalStateException("a planted failure");
            }
            return target.apply(context, message);
        }
    }

    private static <T> Behavior<T> supervised(final Behavior<T> behavior, final SupervisorStrategy strategy) {
        return Behaviors.supervise(Behaviors.intercept(Failing<T>::new, behavior))
                .onFailure(strategy);
    }

    private static void fail(final SimulatedCluster cluster, final ActorRef<?> actor) {
        cluster.runFor(A_WHILE);
        actor.unsafeUpcast().tell(new Fail());
        cluster.runFor(A_WHILE);
    }

    private static Behavior<String> counted(final AtomicInteger running, final AtomicInteger most) {
        return Behaviors.setup(context -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            return Behaviors.receive(String.class)
                    .onSignal(PostStop.class, signal -> {
                        running.decrementAndGet();
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    @ParameterizedTest
    @MethodSource(STRATEGIES)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheEntriesAndWatchersOfAMap(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            final var actors = cluster.spawnOnEach(
                    "map",
                    node -> supervised(
                            ReplicatedMap.create(node, "stock", MapSettings.ofInMemory(String.class, String.class)),
                            strategy));
            cluster.start().awaitOneRing();
            final ReplicatedMap<String, String> map = MapType.handleOf(actors.on(1));
            final Probe<Object> watcher = cluster.probe(Object.class);
            map.watch(watcher.ref().narrow());
            map.put("nails", "7");

            fail(cluster, actors.on(1));
            watcher.clear();
            cluster.await(map.put("screws", "8"), A_WHILE);

            assertThat(cluster.await(map.read(), A_WHILE).toMap()).containsOnlyKeys("nails", "screws");
            assertThat(watcher.await(1, A_WHILE)).hasSize(1);
        });
    }

    @ParameterizedTest
    @MethodSource(STRATEGIES)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheViewsAndSubscribersOfMembers(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            final var actors =
                    cluster.spawnOnEach("members", node -> supervised(Members.create(node, Map.of()), strategy));
            cluster.start().awaitOneRing();
            final Members members = Members.of(actors.on(1));
            final Probe<Members.View> subscriber = cluster.probe(Members.View.class);
            members.subscribe(subscriber.ref());
            members.describe(Map.of("role", "worker"));

            fail(cluster, actors.on(1));
            assertThat(cluster.await(members.view(), A_WHILE).members()).hasSize(3);
            cluster.leave(3).runFor(A_WHILE);

            assertThat(subscriber.last().members()).hasSize(2);
            assertThat(subscriber.last().having("role", "worker")).hasSize(1);
        });
    }

    @ParameterizedTest
    @MethodSource(STRATEGIES)
    @Tag("full")
    @Tag("virtual")
    void shouldGrantLocksAfterAFailureOfTheirTable(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            final var tables =
                    cluster.spawnOnEach("table", node -> supervised(LockTable.create(node, "tools"), strategy));
            final Probe<LockTable.Event> owner = cluster.start().awaitOneRing().probe(LockTable.Event.class);
            final LockTable.Command request = new LockTable.Acquire("saw", LockTable.Mode.EXCLUSIVE, owner.ref());
            tables.on(1).tell(request);

            fail(cluster, tables.on(1));
            tables.on(1).tell(request);
            cluster.runFor(A_WHILE);

            assertThat(owner.last()).isInstanceOf(LockTable.Granted.class);
        });
    }

    @ParameterizedTest
    @MethodSource(STRATEGIES)
    @Tag("full")
    @Tag("virtual")
    void shouldRunOneInstanceOfASingleton(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            final AtomicInteger running = new AtomicInteger();
            final AtomicInteger most = new AtomicInteger();
            final var singletons = cluster.spawnOnEach(
                    "singleton",
                    node -> supervised(
                            ClusterSingleton.create(node, "billing", () -> counted(running, most)), strategy));
            cluster.start().awaitOneRing();

            for (int node = 1; node <= 3; node++) {
                fail(cluster, singletons.on(node));
            }
            cluster.partition(SimulatedCluster.nodes(1), SimulatedCluster.nodes(2), SimulatedCluster.nodes(3))
                    .runFor(A_WHILE);
            assertThat(running).hasValue(0);
            cluster.heal().runFor(A_WHILE);

            assertThat(running).hasValue(1);
            assertThat(most).hasValue(1);
        });
    }

    @ParameterizedTest
    @MethodSource(STRATEGIES)
    @Tag("full")
    @Tag("virtual")
    void shouldLeaveNoInstanceWithoutItsSupervision(final SupervisorStrategy strategy) {
        THREE.check(cluster -> {
            final AtomicInteger running = new AtomicInteger();
            final ActorRef<String> actor = cluster.start()
                    .awaitOneRing()
                    .spawn(
                            1,
                            "worker",
                            node -> supervised(
                                    Supervised.behavior(node, () -> counted(running, new AtomicInteger()))
                                            .whileQuorate()
                                            .create(),
                                    strategy));

            fail(cluster, actor);
            assertThat(running).hasValue(1);
            cluster.crash(2, 3).runFor(A_WHILE);

            assertThat(running).hasValue(0);
        });
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheMapIfEachNodeIsKilledAsSoonAsTheLastServes(final SimulatedCluster cluster) {
        final PerNode<ReplicatedMap.Command<String, String>> maps = cluster.spawnOnEach(
                "map", node -> ReplicatedMap.create(node, "texts", MapSettings.ofInMemory(String.class, String.class)));
        cluster.start().awaitOneRing();
        cluster.await(MapType.handleOf(maps.on(1)).put("motto", "onwards"), Duration.ofSeconds(30));

        for (int node = 1; node <= 3; node++) {
            cluster.kill(node).start(node).runFor(Duration.ofNanos(1));
            cluster.runUntil(cluster.totemic(node).replicas()::areServing, Duration.ofSeconds(30));
        }

        assertThat(cluster.await(MapType.handleOf(maps.on(1)).get("motto"), Duration.ofSeconds(30))
                        .map(Entry::value))
                .contains("onwards");
    }
}
