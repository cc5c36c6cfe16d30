/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
@Tag("virtual")
final class SingletonHistoryTest {

    private static final Duration A_WHILE = Duration.ofSeconds(15);

    /** Longer than the silence after which the others continue, and within the margin. */
    private static final Duration PAUSE = Duration.ofMillis(1_200);

    private static final Seeds WATCHING =
            Seeds.ofNodes(3).totem("totemic.silence", "400").count(5);

    private static final Duration HAND_OVER_MAX = Duration.ofMillis(20);

    private static final long WITHIN_NS = 6_000_000_000L;

    @Test
    void shouldRunOnceAndGoOnElsewhere() {
        Seeds.ofNodes(5).count(12).check(cluster -> {
            final SingletonHistory history = new SingletonHistory(cluster, false);
            assertThat(history.run()).isEmpty();
            assertThat(history.failOversNs()).hasSize(1).allMatch(ns -> ns < WITHIN_NS);
        });
    }

    @Test
    void shouldHaveTokensThatGrowWhateverPausesThereAre() {
        Seeds.ofNodes(5).count(6).check(cluster -> {
            final SingletonHistory history = new SingletonHistory(cluster, true);
            assertThat(history.run()).isEmpty();
        });
    }

    /** A node was paused while it waited for a takeover, and its first timer afterwards granted the lock. */
    @Test
    void shouldNotStartAfterAPauseInWhichTheLeaseHasEnded() {
        final List<String> violations = new ArrayList<>();
        Histories.drawn(HistoryKind.SINGLETON_PAUSED, OptionalInt.empty()).run(252132114876L, 1, outcome -> {
            violations.addAll(outcome.violations());
            return true;
        });

        assertThat(violations).isEmpty();
    }

    /** The instance is never missing for longer than a rotation takes, and no change of the ring interrupts it. */
    @Test
    void shouldMoveWithoutAGapWhenItsNodeLeaves() {
        Seeds.ofNodes(3).count(12).check(cluster -> {
            final List<String> received = new ArrayList<>();
            final TreeSet<NodeId> running = new TreeSet<>();
            final AtomicReference<Duration> stoppedAt = new AtomicReference<>();
            cluster.spawnOnEach(
                    "singleton",
                    node -> ClusterSingleton.create(
                            node,
                            "it",
                            token -> Behaviors.setup(context -> {
                                assertThat(running).isEmpty();
                                running.add(node.self());
                                received.add("started");
                                if (stoppedAt.get() != null) {
                                    assertThat(cluster.now().minus(stoppedAt.get()))
                                            .isLessThan(HAND_OVER_MAX);
                                }
                                return Behaviors.receive(Object.class)
                                        .onSignal(PostStop.class, signal -> {
                                            running.remove(node.self());
                                            received.add("stopped");
                                            stoppedAt.set(cluster.now());
                                            return Behaviors.same();
                                        })
                                        .build();
                            })));
            cluster.start().awaitOneRing().runUntil(() -> running.size() == 1, A_WHILE);

            for (int restart = 0; restart < 2; restart++) {
                final int node = running.first().value();
                cluster.leave(node).runFor(A_WHILE).start(node).runFor(A_WHILE);
            }

            assertThat(received).containsExactly("started", "stopped", "started", "stopped", "started");
        });
    }

    @Test
    void shouldNotRunTwiceWhenItsNodePausesForLongerThanItTakesToLoseIt() {
        WATCHING.check(cluster -> assertThat(mostAtOnce(cluster, null, PAUSE)).isEqualTo(1));
    }

    @Test
    void shouldNotRunTwiceWhenItsNodeIsCutOffAndPausesForTheTakeoverDelay() {
        Seeds.ofNodes(3)
                .count(5)
                .check(cluster -> assertThat(mostAtOnce(cluster, null, Duration.ofMillis(2_200)))
                        .isEqualTo(1));
    }

    /** This shows that the delay is what keeps the instances apart. */
    @Test
    void shouldRunTwiceForAMomentWithoutTheHandOverDelay() {
        WATCHING.check(
                cluster -> assertThat(mostAtOnce(cluster, Duration.ZERO, PAUSE)).isEqualTo(2));
    }

    /** The replica has reported its state by then, so the other replicas do not wait for it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldMoveTheInstanceIfItsReplicaBlocksDuringARound(final boolean doesQueueBeginAnew) {
        try (DrivenSimulation simulation = new DrivenSimulation()) {
            final SimulatedCluster cluster =
                    new SeedRun(simulation, 1, new ClusterSettings(5, new TreeMap<>(), false)).cluster();
            final TreeSet<NodeId> running = new TreeSet<>();
            final AtomicInteger most = startSingleton(cluster, null, running);
            final NodeId holder = running.first();
            final NodeSet others = cluster.all().minus(holder);
            final int restarted = others.get(0).value();
            final int lastToReport = others.get(3).value();
            cluster.kill(others.get(1).value()).runFor(A_WHILE);

            if (doesQueueBeginAnew) {
                // The restarted node is not yet a witness, so only two of five nodes can vouch for the queue.
                cluster.kill(restarted).runFor(A_WHILE).start(restarted).runFor(Duration.ofMillis(5));
            }
            cluster.blockReplicas(lastToReport).kill(others.get(2).value()).runFor(Duration.ofMillis(400));
            assertThat(running).containsExactly(holder);
            cluster.blockReplicas(holder.value()).unblockReplicas(lastToReport).runFor(A_WHILE);

            assertThat(most).hasValue(1);
            assertThat(running).hasSize(1).doesNotContain(holder);
        }
    }

    private static int mostAtOnce(final SimulatedCluster cluster, final Duration handOverDelay, final Duration pause) {
        final TreeSet<NodeId> running = new TreeSet<>();
        final AtomicInteger most = startSingleton(cluster, handOverDelay, running);
        final NodeId lost = running.first();
        cluster.partition(cluster.all().minus(lost)).pause(lost.value(), pause).runFor(A_WHILE);
        assertThat(running).hasSize(1).doesNotContain(lost);
        return most.get();
    }

    /** Returns a counter of the most instances that have run at once. */
    private static AtomicInteger startSingleton(
            final SimulatedCluster cluster, final Duration handOverDelay, final TreeSet<NodeId> running) {
        final AtomicInteger most = new AtomicInteger();
        cluster.spawnOnEach("singleton", node -> {
            final Function<Place, Behavior<Object>> instance = token -> Behaviors.setup(context -> {
                running.add(node.self());
                most.set(Math.max(most.get(), running.size()));
                return Behaviors.receive(Object.class)
                        .onSignal(PostStop.class, signal -> {
                            running.remove(node.self());
                            return Behaviors.same();
                        })
                        .build();
            });
            return handOverDelay == null
                    ? ClusterSingleton.create(node, "it", instance)
                    : ClusterSingleton.create(node, "it", handOverDelay, instance);
        });
        cluster.start().awaitOneRing().runUntil(() -> running.size() == 1, A_WHILE);
        return most;
    }
}
