/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Changed;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.Suspended;
import io.totemic.map.ReplicatedMap.Whole;
import io.totemic.map.Snapshot;
import io.totemic.map.Write;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/**
 * The replicated map as its clients see it, in the hard cases one by one. {@code SharedMapHistoryTest} has them all at
 * once.
 */
final class ReplicatedMapTest {

    private static final MapSettings<String, Integer> SETTINGS =
            MapSettings.ofInMemory(String.class, Integer.class).withTimeout(Duration.ofSeconds(12));

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private SimulatedCluster cluster;
    private PerNode<Command<String, Integer>> maps;

    private void open(final SimulatedCluster simulated, final MapSettings<String, Integer> settings) {
        cluster = simulated;
        maps = cluster.spawnOnEach("map", node -> ReplicatedMap.create(node, "numbers", settings));
        cluster.start().awaitOneRing().runFor(SOON);
    }

    private ReplicatedMap<String, Integer> on(final int node) {
        return MapType.handleOf(maps.on(node));
    }

    private <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, A_WHILE);
    }

    private Reason reasonOf(final CompletionStage<?> stage) {
        return await(stage.handle((result, failure) -> ((NotDoneException) failure.getCause()).reason()));
    }

    private Snapshot<String, Integer> local(final int node) {
        final ReplicatedMap<String, Integer> map = on(node);
        cluster.runFor(Duration.ofMillis(1));
        return map.local();
    }

    private Optional<Integer> valueOn(final int node, final String key) {
        return local(node).get(key).map(Entry::value);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldBeOneMapOnAllNodes(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);

        final Place first = await(on(1).put("a", 1));
        assertThat(await(on(3).get("a"))).contains(new Entry<>(1, first));
        assertThat(await(on(2).putIfAbsent("a", 2))).contains(new Entry<>(1, first));
        assertThat(await(on(2).putIfAbsent("b", 2))).isEmpty();
        assertThat(await(on(2).replace("a", Place.NONE, 3))).isEmpty();
        final Place second = await(on(2).replace("a", first, 3)).orElseThrow();
        assertThat(second).isGreaterThan(first);
        assertThat(await(on(1).remove("a", first))).isFalse();
        assertThat(await(on(1).remove("a", second))).isTrue();
        assertThat(await(on(1).remove("a"))).isFalse();
        assertThat(await(on(3).read()).toMap()).containsOnlyKeys("b");
        assertThat(await(on(3).update("b", old -> old.orElse(0) + 1)).value()).isEqualTo(3);
        assertThat(await(on(3).update("c", old -> old.orElse(0) + 1)).value()).isEqualTo(1);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldWriteAllOrNothing(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final Place version = await(on(1).write(List.of(Write.put("ada", 100), Write.put("ben", 0))))
                .orElseThrow();

        assertThat(await(on(2).write(List.of(
                        Write.put("ada", 70).ifVersion(version),
                        Write.put("ben", 30).ifVersion(version)))))
                .isPresent();
        assertThat(await(on(3).write(List.of(
                        Write.put("ada", 40),
                        Write.put("ben", 60).ifVersion(version),
                        Write.<String, Integer>check("cleo").ifAbsent()))))
                .isEmpty();

        assertThat(valueOn(1, "ada")).contains(70);
        assertThat(valueOn(1, "ben")).contains(30);
    }

    /** Two clients count with the same number: each count is made once. */
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldUpdateWithoutLosingAWrite(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final CompletionStage<Entry<Integer>> one = on(1).update("n", old -> old.orElse(0) + 1);
        final CompletionStage<Entry<Integer>> other = on(2).update("n", old -> old.orElse(0) + 1);

        await(one);
        await(other);

        assertThat(await(on(3).get("n")).orElseThrow().value()).isEqualTo(2);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldWriteOnlyWithQuorum(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1));
        cluster.partition(nodes(1), nodes(2, 3)).awaitRing(A_WHILE, 2, 3).awaitRing(A_WHILE, 1);

        assertThat(reasonOf(on(1).put("a", 2))).isEqualTo(Reason.NOT_QUORATE);
        assertThat(reasonOf(on(1).get("a"))).isEqualTo(Reason.NOT_QUORATE);
        await(on(2).put("a", 3));
        assertThat(local(1).isServing()).isFalse();
        assertThat(valueOn(1, "a")).as("what it knew").contains(1);

        cluster.join().awaitOneRing().runFor(SOON);
        assertThat(local(1).isServing()).isTrue();
        assertThat(valueOn(1, "a")).contains(3);
    }

    /** The client does nothing: the write is repeated until there is quorum, and made once. */
    @SimulatedTest(nodes = 3, seeds = 5)
    void shouldRepeatWhatAChangeOfTheRingInterrupts(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final CompletionStage<Entry<Integer>> before = on(1).update("n", old -> old.orElse(0) + 1);
        cluster.runFor(Duration.ofNanos(simulated.random().nextInt(2_000_000)));
        cluster.partition(nodes(1), nodes(2, 3)).runFor(Duration.ofSeconds(6)).join();

        assertThat(await(before).value()).isEqualTo(1);
        assertThat(await(on(2).get("n")).orElseThrow().value()).isEqualTo(1);
    }

    /** The place of the repetition is the version of nothing. */
    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldAnswerARepeatedWriteWithTheVersionOfItsEntry(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final Map<String, CompletionStage<Place>> answers = new TreeMap<>();
        for (int i = 0; i < 20; i++) {
            answers.put("key" + i, on(1 + i % 2).put("key" + i, i));
            cluster.runFor(Duration.ofNanos(500_000));
        }
        cluster.crash(3);
        answers.values().forEach(this::await);

        final Snapshot<String, Integer> map = await(on(2).read());
        answers.forEach(
                (key, answer) -> assertThat(map.get(key).map(Entry::version)).contains(await(answer)));
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNameALostStateAsSuch(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1));
        cluster.restart(1, 2, 3).awaitOneRing().runFor(SOON);

        assertThat(reasonOf(on(2).put("a", 2))).isEqualTo(Reason.FORGOTTEN);
        assertThat(reasonOf(on(2).get("a"))).isEqualTo(Reason.FORGOTTEN);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldRefuseToGrowBeyondItsLimit(final SimulatedCluster simulated) {
        open(simulated, SETTINGS.withLimitBytes(1_000));
        for (int i = 0; i < 4; i++) {
            await(on(1).put("key" + i, i));
        }

        assertThat(reasonOf(on(2).put("key4", 4))).isEqualTo(Reason.FULL);
        assertThat(reasonOf(on(2).put("key4", 4))).isEqualTo(Reason.FULL);
        assertThat(await(on(2).remove("key0"))).isTrue();
        await(on(2).put("key4", 4));
        assertThat(local(2).bytes()).isBetween(800L, 1_000L);
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldSayForgottenWhenAMajorityRestartsUntilTheRestReturns(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1));
        cluster.partition(nodes(1), nodes(2, 3))
                .restart(2, 3)
                .awaitRing(A_WHILE, 2, 3)
                .runFor(SOON);
        final Probe<Event<String, Integer>> watcher = watching(2);

        assertThat(local(2).role()).isEqualTo(Role.FORGOTTEN);
        assertThat(reasonOf(on(2).put("a", 2))).isEqualTo(Reason.FORGOTTEN);
        assertThat(reasonOf(on(3).get("a"))).isEqualTo(Reason.FORGOTTEN);
        assertThat(watcher.received())
                .as("no empty map is passed off as the whole")
                .isEmpty();

        cluster.join().awaitOneRing().runFor(SOON);
        assertThat(await(on(2).get("a")).map(Entry::value)).contains(1);
        assertThat(watcher.last()).isInstanceOf(Whole.class);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldSayThatALocalReadIsOldWhenTheMapHasStopped(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final CompletableFuture<ReplicatedMap<String, Integer>> opened = new CompletableFuture<>();
        final ActorRef<String> parent = cluster.spawn(
                1,
                "parent",
                node -> Behaviors.setup(context -> {
                    opened.complete(
                            MapType.handleOf(context.spawn(ReplicatedMap.create(node, "numbers", SETTINGS), "map")));
                    return Behaviors.receiveMessage(stop -> Behaviors.stopped());
                }));
        final ReplicatedMap<String, Integer> map = await(opened);
        final Probe<Object> watcher = cluster.probe(Object.class);
        map.watch(watcher.ref().narrow());
        cluster.runUntil(() -> map.local().isServing(), A_WHILE);

        parent.tell("stop");
        cluster.runFor(SOON);

        assertThat(map.local().isServing()).isFalse();
        assertThat(watcher.last()).isEqualTo(new Suspended<>());
    }

    // Time.

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldKeepAnEntryWithTheLongestLifetime(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1, Lifetime.ttl(ChronoUnit.FOREVER.getDuration())));
        cluster.runFor(A_WHILE);

        assertThat(valueOn(1, "a")).contains(1);
    }

    /** Entries end with one tick, and are replaced one after another around it. No answered write ends with them. */
    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldDecideByTheOrderBetweenAnExpiryAndAWriteInFlight(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final List<Write<String, Integer>> ending = IntStream.range(0, 300)
                .mapToObj(i -> Write.put("key" + i, 0).withLifetime(Lifetime.ttl(SOON)))
                .toList();
        final Place version = await(on(1).write(ending)).orElseThrow();
        cluster.runFor(Duration.ofMillis(1_900));
        final ReplicatedMap<String, Integer> map = on(2);
        final Map<String, CompletionStage<Optional<Place>>> answers = new TreeMap<>();
        for (final Write<String, Integer> each : ending) {
            answers.put(
                    each.key(),
                    map.write(
                            List.of(Write.put(each.key(), 1).ifVersion(version).withLifetime(Lifetime.FOREVER))));
            cluster.runFor(Duration.ofMillis(5));
        }
        cluster.runFor(A_WHILE);

        answers.values().removeIf(answer -> await(answer).isEmpty());
        assertThat(answers).hasSizeBetween(1, ending.size() - 1);
        for (int node = 1; node <= 3; node++) {
            assertThat(local(node).toMap().keySet()).isEqualTo(answers.keySet());
        }
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldStayEqualAndEndNothingEarlyWhileClocksDriftAndNodesPause(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1, Lifetime.ttl(Duration.ofSeconds(10))));
        cluster.pause(
                1 + cluster.random().nextInt(3),
                Duration.ofMillis(500 + cluster.random().nextInt(3_000)));
        for (int step = 0; step < 100; step++) {
            cluster.all().forEach(node -> cluster.act(new Action.JumpClock(node, node.value() * 20_000_000L)));
            cluster.runFor(Duration.ofMillis(100));
        }
        assertThat(List.of(valueOn(1, "a"), valueOn(2, "a"), valueOn(3, "a"))).containsOnly(Optional.of(1));

        cluster.runFor(A_WHILE);
        assertThat(List.of(valueOn(1, "a"), valueOn(2, "a"), valueOn(3, "a"))).containsOnly(Optional.empty());
        assertThat(local(1).place()).isEqualTo(local(2).place()).isEqualTo(local(3).place());
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldRemoveAnEntryAfterItsLifetimeOnAllNodesAtOnePlace(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1, Lifetime.ttl(Duration.ofSeconds(5))));
        await(on(1).put("b", 1));

        cluster.runFor(Duration.ofSeconds(5));
        assertThat(valueOn(2, "a")).contains(1);
        cluster.runFor(Duration.ofSeconds(4));

        for (int node = 1; node <= 3; node++) {
            assertThat(valueOn(node, "a")).isEmpty();
            assertThat(valueOn(node, "b")).contains(1);
        }
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepWhatIsTouched(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final Lifetime lifetime = Lifetime.ttl(Duration.ofSeconds(3));
        final Place version = await(on(1).put("a", 1, lifetime));
        for (int i = 0; i < 5; i++) {
            cluster.runFor(Duration.ofSeconds(2));
            assertThat(await(on(2).write(List.of(
                            Write.<String, Integer>touch("a", lifetime).ifPresent()))))
                    .isPresent();
        }

        assertThat(await(on(3).get("a"))).contains(new Entry<>(1, version));
    }

    /** Ten minutes without quorum do not count: nobody could refresh anything. */
    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldLoseNothingByItsOwnOutage(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1, Lifetime.ttl(Duration.ofSeconds(5))));
        cluster.partition(nodes(1), nodes(2), nodes(3))
                .runFor(Duration.ofMinutes(10))
                .join();
        cluster.awaitOneRing().runFor(SOON);

        assertThat(await(on(2).get("a"))).isPresent();
        cluster.runFor(Duration.ofSeconds(9));
        assertThat(await(on(2).get("a"))).isEmpty();
    }

    /** A node that was away takes over what has ended meanwhile. */
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotBringBackWhatHasEnded(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1, Lifetime.ttl(Duration.ofSeconds(5))));
        cluster.partition(nodes(1), nodes(2, 3)).runFor(Duration.ofSeconds(20));
        assertThat(valueOn(1, "a")).contains(1);
        assertThat(valueOn(2, "a")).isEmpty();

        cluster.join().awaitOneRing().runFor(SOON);

        assertThat(valueOn(1, "a")).isEmpty();
        assertThat(await(on(1).get("a"))).isEmpty();
    }

    /** Clocks jump back and forth while an entry lives. */
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldCountTimeWithoutClocks(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1, Lifetime.ttl(Duration.ofSeconds(8))));
        for (int node = 1; node <= 3; node++) {
            cluster.act(new Action.JumpClock(
                    NodeId.of(node), Duration.ofSeconds(3L * (2 - node)).toNanos()));
            cluster.runFor(Duration.ofSeconds(2));
        }
        assertThat(await(on(2).get("a"))).isPresent();

        cluster.runFor(Duration.ofSeconds(6));
        assertThat(await(on(2).get("a"))).isEmpty();
    }

    // State that is sent to a node.

    /** An entry ends meanwhile, and others are written: the node that joins has the same map as the others. */
    @SimulatedTest(nodes = 5, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldReceiveTheMapFromAnotherNodeWhenTheFirstDies(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final List<Write<String, Integer>> many =
                IntStream.range(0, 5_000).mapToObj(i -> Write.put("key" + i, i)).toList();
        await(on(2).write(many));
        cluster.crash(5).awaitRing(A_WHILE, 1, 2, 3, 4);
        await(on(2).put("ending", 1, Lifetime.ttl(Duration.ofSeconds(1))));
        cluster.start(5)
                .awaitOneRing()
                .runFor(Duration.ofMillis(1 + simulated.random().nextInt(20)));
        assertThat(local(5).isServing()).as("the map is still being sent").isFalse();

        cluster.crash(1);
        await(on(2).put("during", 1));
        cluster.runUntil("node 5 serves", () -> local(5).isServing(), A_WHILE).runFor(Duration.ofSeconds(4));

        assertThat(local(5).size()).isEqualTo(many.size() + 1);
        assertThat(local(5).toMap()).isEqualTo(local(3).toMap());
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldEndAnEntryAndContinueItsTimeWhileTheMapIsSent(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("x".repeat(1_500_000), 0));
        await(on(1).put("during", 1, Lifetime.ttl(Duration.ofSeconds(2))));
        await(on(1).put("after", 1, Lifetime.ttl(Duration.ofSeconds(20))));
        cluster.kill(3).start(3).awaitOneRing();
        cluster.degrade(
                        cluster.all(),
                        cluster.all(),
                        LinkConditions.CALM.delaying(50_000_000L, 0).limitedTo(300_000))
                .runFor(SOON);
        final ReplicatedMap<String, Integer> source = on(1);
        assertThat(valueOn(1, "during")).isPresent();

        cluster.runUntil(() -> source.local().get("during").isEmpty(), A_WHILE);
        assertThat(local(3).role()).isEqualTo(Role.CATCHING_UP);
        cluster.heal().runFor(Duration.ofSeconds(10));
        assertThat(valueOn(3, "during")).isEmpty();
        assertThat(valueOn(3, "after")).isPresent();
        cluster.runFor(A_WHILE);
        assertThat(valueOn(3, "after")).isEmpty();
    }

    // Entries of a node.

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldRemoveTheEntriesOfANodeThatIsLost(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("1", 1, Lifetime.EPHEMERAL));
        await(on(2).put("2", 2, Lifetime.EPHEMERAL));
        await(on(1).put("3", 3));

        cluster.crash(1).awaitRing(A_WHILE, 2, 3).runFor(SOON);

        assertThat(await(on(2).read()).toMap()).containsOnlyKeys("2", "3");
        cluster.start(1).awaitOneRing().runFor(SOON);
        assertThat(await(on(1).read()).toMap()).containsOnlyKeys("2", "3");
    }

    // Watchers.

    /** The events wait for the watcher, and each still has the map of its time. */
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotWaitForAWatcherThatReadsLate(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        final RingId ring = cluster.view(1).ringId();
        final Probe<Event<String, Integer>> watcher = watching(1).clear();
        final ReplicatedMap<String, Integer> map = on(1);
        final List<Integer> values = IntStream.range(0, 100).boxed().toList();
        values.forEach(value -> cluster.await(map.put("a", value), SOON));
        cluster.runFor(Duration.ofMinutes(1));

        assertThat(watcher.received())
                .extracting(event -> changed(event).map().get("a").orElseThrow().value())
                .isEqualTo(values);
        assertThat(cluster.view(1).ringId()).isEqualTo(ring);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldTellAWatcherTheWholeAndThenEachChange(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(2).put("a", 1));
        final Probe<Event<String, Integer>> watcher = watching(2);
        await(on(1).write(List.of(Write.put("a", 2), Write.put("b", 2))));
        await(on(3).remove("a"));
        cluster.runFor(SOON);

        final List<Event<String, Integer>> events = watcher.received();
        assertThat(events).hasSize(3);
        assertThat(((Whole<String, Integer>) events.get(0)).map().toMap()).containsOnlyKeys("a");
        assertThat(changed(events.get(1)).keys()).isEqualTo(Set.of("a", "b"));
        assertThat(changed(events.get(1)).map().get("a").orElseThrow().value()).isEqualTo(2);
        assertThat(changed(events.get(2)).keys()).isEqualTo(Set.of("a"));
        assertThat(changed(events.get(2)).map().toMap()).containsOnlyKeys("b");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldTellAWatcherTheWholeAfterAMerge(final SimulatedCluster simulated) {
        open(simulated, SETTINGS);
        await(on(1).put("a", 1));
        final Probe<Event<String, Integer>> watcher = watching(1);
        cluster.partition(nodes(1), nodes(2, 3)).awaitRing(A_WHILE, 2, 3).awaitRing(A_WHILE, 1);
        cluster.runFor(SOON);
        assertThat(watcher.last()).isEqualTo(new Suspended<>());
        await(on(2).put("a", 2));
        await(on(2).put("b", 2));

        cluster.join().awaitOneRing().runFor(SOON);

        final Map<String, Entry<Integer>> map =
                ((Whole<String, Integer>) watcher.last()).map().toMap();
        assertThat(map.get("a").value()).isEqualTo(2);
        assertThat(map.get("b").value()).isEqualTo(2);
    }

    @SuppressWarnings("unchecked") // probes need a class, which has no type parameters
    private Probe<Event<String, Integer>> watching(final int node) {
        final Probe<Event<String, Integer>> watcher =
                cluster.probe((Class<Event<String, Integer>>) (Class<?>) Event.class);
        on(node).watch(watcher.ref());
        cluster.runFor(SOON);
        return watcher;
    }

    private static Changed<String, Integer> changed(final Event<String, Integer> event) {
        return (Changed<String, Integer>) event;
    }
}
