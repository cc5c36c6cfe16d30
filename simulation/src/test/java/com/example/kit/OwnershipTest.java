/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.every;
import static com.example.kit.Kit.onNode;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.SharedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No code of a node runs in its pause or after its crash, however that code was started. */
@SuppressWarnings("FutureReturnValueIgnored") // the counts show what has run
final class OwnershipTest {

    private static final Duration TICK = ofMillis(100);

    /** Ways to do something ten times a second. */
    enum Repetition {
        CHILD {
            @Override
            void start(final ActorContext<String> context, final Runnable step) {
                context.spawn(every(TICK, step::run), "child", DispatcherSelector.blocking());
            }
        },
        SCHEDULER {
            @Override
            void start(final ActorContext<String> context, final Runnable step) {
                context.getSystem().scheduler().scheduleWithFixedDelay(TICK, TICK, step, context.getExecutionContext());
            }
        },
        STREAM_OF_SYSTEM {
            @Override
            void start(final ActorContext<String> context, final Runnable step) {
                Source.tick(TICK, TICK, step).runForeach(Runnable::run, context.getSystem());
            }
        },
        DELAYED_EXECUTOR {
            @Override
            void start(final ActorContext<String> context, final Runnable step) {
                CompletableFuture.runAsync(step, CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS))
                        .thenRunAsync(() -> start(context, step));
            }
        },
        POOL {
            @Override
            void start(final ActorContext<String> context, final Runnable step) {
                Executors.newScheduledThreadPool(2).scheduleWithFixedDelay(step, 100, 100, TimeUnit.MILLISECONDS);
            }
        },
        THREAD {
            @Override
            void start(final ActorContext<String> context, final Runnable step) {
                new Thread() {
                    @Override
                    public void run() {
                        try {
                            while (true) {
                                sleep(100);
                                step.run();
                            }
                        } catch (final InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                }.start();
            }
        };

        abstract void start(ActorContext<String> context, Runnable step);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldStopInAPauseAndEndWithACrash(final Repetition repetition) {
        final Consumer<SimulatedCluster> test = cluster -> {
            final AtomicInteger steps = new AtomicInteger();
            onNode(cluster.start().awaitOneRing(), context -> repetition.start(context, steps::incrementAndGet));
            cluster.runFor(ofMillis(1050));
            assertThat(steps.getAndSet(0)).as("steps in a second").isEqualTo(10);

            cluster.pause(1, ofSeconds(3)).runFor(ofMillis(2990));
            assertThat(steps).as("steps in the pause").hasValue(0);
            cluster.runFor(ofSeconds(1));
            assertThat(steps.getAndSet(0)).as("steps after the pause").isBetween(10, 11);

            cluster.crash(1).runFor(ofSeconds(2));
            assertThat(steps).as("steps after the crash").hasValue(0);
        };
        Seeds.ofNodes(1).count(1).check(test);
        Seeds.ofNodes(1).count(1).systemPerNode().check(test);
    }

    private static Behavior<String> saving(final AtomicInteger saves) {
        return Behaviors.receive(String.class)
                .onSignal(PostStop.class, stop -> {
                    saves.incrementAndGet();
                    return Behaviors.same();
                })
                .build();
    }

    @SimulatedTest(seeds = 1)
    void shouldStopActorsInOrderOnlyWhenTheirNodeLeaves(final SimulatedCluster cluster) {
        final AtomicInteger saves = new AtomicInteger();
        final AtomicInteger savesOfSingleton = new AtomicInteger();
        cluster.spawnOnEach("saver", node -> saving(saves));
        cluster.spawnOnEach(
                "ledger", node -> ClusterSingleton.create(node, "ledger", token -> saving(savesOfSingleton)));
        cluster.start().runFor(ofSeconds(5)).leave(1).runFor(ofSeconds(5));
        assertThat(saves.getAndSet(0)).isEqualTo(1);

        savesOfSingleton.set(0);
        cluster.crash(2, 3).runFor(ofSeconds(5));
        assertThat(saves).hasValue(0);
        assertThat(savesOfSingleton).hasValue(0);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldTellWatchersOfACrash(final SimulatedCluster cluster) {
        final ActorRef<String> watched = cluster.start().spawn(1, "watched", node -> Behaviors.<String>ignore());
        final Probe<String> heard = cluster.probe(String.class);
        cluster.spawn(
                2,
                "watcher",
                node -> Behaviors.<String>setup(context -> {
                    context.watchWith(watched, "gone");
                    return Behaviors.receiveMessage(message -> {
                        heard.ref().tell(message);
                        return Behaviors.same();
                    });
                }));
        cluster.runFor(ofSeconds(1)).crash(1);

        assertThat(heard.await(1, ofSeconds(1))).containsExactly("gone");
    }

    @SimulatedTest(seeds = 1)
    void shouldRunNeitherFinallyBlocksNorCallbacksInACrash(final SimulatedCluster cluster) {
        final List<String> ran = new ArrayList<>();
        cluster.start().awaitOneRing().startThreadOnEach("main", totemic -> totemic.map("m", String.class, Long.class));
        cluster.runFor(ofSeconds(1)).partition(nodes(1), nodes(2, 3));
        cluster.startThread(1, "writer", totemic -> {
            final SharedMap<String, Long> map = totemic.map("m", String.class, Long.class);
            map.put("early", 1L).whenComplete((place, failure) -> ran.add("callback"));
            try {
                map.asMap().put("late", 2L);
            } finally {
                ran.add("finally");
            }
        });
        cluster.runFor(ofMillis(100)).crash(1).runFor(ofMinutes(1));

        assertThat(ran).isEmpty();
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldStopAThreadThatCrashesItsOwnNode(final SimulatedCluster cluster) {
        final List<String> ran = new ArrayList<>();
        cluster.start().startThread(1, "main", totemic -> {
            ran.add("before");
            cluster.crash(1);
            ran.add("after");
        });
        cluster.runFor(ofSeconds(1));

        assertThat(ran).containsExactly("before");
    }

    @SimulatedTest(seeds = 1)
    void shouldPauseAndKillTheThreadsOfAClient(final SimulatedCluster cluster) {
        final SimulatedClient client =
                cluster.keepOn(1, 2, 3).start().awaitOneRing().client();
        final AtomicLong counted = new AtomicLong();
        client.startThread("main", totemic -> {
            while (true) {
                counted.set(totemic.map("m", String.class, Long.class).asMap().merge("n", 1L, Long::sum));
                Thread.sleep(50);
            }
        });
        cluster.runUntil(() -> counted.get() == 5, ofSeconds(30));

        client.pause(ofSeconds(1));
        cluster.runFor(ofMillis(990));
        assertThat(counted).hasValue(5);
        cluster.runUntil(() -> counted.get() == 8, ofSeconds(5));
        client.kill();
        cluster.runFor(ofSeconds(1));
        assertThat(counted).hasValue(8);
    }

    @SimulatedTest(seeds = 1)
    void shouldDrawOtherFaultsInEachCall(final SimulatedCluster cluster) {
        final List<Integer> starts = new ArrayList<>();
        final Set<List<Integer>> rounds = new HashSet<>();
        cluster.start().awaitOneRing().openOnEach(node -> starts.add(node.self().value()));
        for (int round = 0; round < 3; round++) {
            starts.clear();
            cluster.injectFaults(FaultProfile.CRASHES, ofSeconds(4));
            rounds.add(List.copyOf(starts));
        }

        assertThat(rounds).hasSize(3);
    }
}
