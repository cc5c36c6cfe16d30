/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.replicated.core.NewLife;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** A durable map, as its users and operators meet it. */
@Tag("full")
@Tag("virtual")
final class DurableMapTest {

    private static final MapSettings<String, Integer> IN_MEMORY =
            MapSettings.ofInMemory(String.class, Integer.class).withTimeout(Duration.ofSeconds(12));
    private static final MapSettings<String, Integer> DURABLE = IN_MEMORY.durable();
    private static final String GROUP = "totemic.map/numbers";
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private SimulatedCluster cluster;
    private PerNode<Command<String, Integer>> maps;

    /** For the nodes that start from now on. */
    private MapSettings<String, Integer> settings;

    private void open(final SimulatedCluster simulated, final MapSettings<String, Integer> first) {
        cluster = simulated;
        settings = first;
        maps = cluster.spawnOnEach("map", node -> ReplicatedMap.create(node, "numbers", settings));
        start();
    }

    private void start(final int... nodes) {
        cluster.start(nodes).awaitOneRing().runFor(SOON);
    }

    private ReplicatedMap<String, Integer> on(final int node) {
        final ReplicatedMap<String, Integer> map = MapType.handleOf(maps.on(node));
        cluster.runFor(Duration.ofMillis(1));
        return map;
    }

    private <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, A_WHILE);
    }

    private Set<String> keysOn(final int node) {
        return await(on(node).read()).toMap().keySet();
    }

    private String whyNotReady(final int node) {
        return cluster.totemic(node).replicas().status().get(0).reason();
    }

    private void slowDisks(final Duration write, final int... nodes) {
        Arrays.stream(nodes).forEach(node -> cluster.act(new Action.SlowDisk(NodeId.of(node), write.toNanos())));
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepEachAnsweredWriteThroughFiftyPowerFailures(final SimulatedCluster simulated) {
        open(simulated, IN_MEMORY.durable(2_000));
        final Map<String, Entry<Integer>> answered = new TreeMap<>();
        for (int round = 0; round < 50; round++) {
            final ReplicatedMap<String, Integer> map = on(1 + round % 3);
            final int before = answered.size();
            for (int number = 0; number < 1_000 && answered.size() < before + 5; number++) {
                final String key = round + "/" + number;
                map.put(key, 1).thenAccept(version -> answered.put(key, new Entry<>(1, version)));
                cluster.runFor(Duration.ofMillis(1));
            }
            for (int node = 1; node <= 3; node++) {
                cluster.crash(node).runFor(Duration.ofMillis(cluster.random().nextInt(5)));
            }
            cluster.start().awaitOneRing();

            assertThat(await(on(2).read()).toMap()).containsAllEntriesOf(answered);
        }
        assertThat(answered).hasSizeGreaterThanOrEqualTo(250);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldGiveNoRevisionTwiceAfterAllDisksWereReverted(final SimulatedCluster simulated) {
        final List<SimulatedHost> hosts =
                IntStream.rangeClosed(1, 3).mapToObj(simulated::host).toList();
        open(simulated, DURABLE);
        await(on(1).put("database", 0));
        cluster.runFor(SOON);
        final List<SortedMap<String, byte[]>> snapshots =
                hosts.stream().map(SimulatedHost::copyDirectory).toList();
        Place lastGiven = Place.NONE;
        for (int revert = 0; revert < 3; revert++) {
            for (int write = 1; write <= 20; write++) {
                final Place revision = await(on(1).put("database", write));
                assertThat(revision).isGreaterThan(lastGiven);
                lastGiven = revision;
            }
            cluster.crash(1, 2, 3).runFor(SOON);
            IntStream.range(0, 3).forEach(each -> hosts.get(each).putDirectory(snapshots.get(each)));
            start();
            assertThat(await(on(2).read()).get("database").map(Entry::value)).contains(0);
        }
    }

    /** The token goes on, so the ring keeps this node, which may hold a lock. Seed 612280612272 of application. */
    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldConfirmTheWritesOfANodeThatHearsNoControlFrames(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        await(on(2).put("a", 1));
        final RingId ring = cluster.view(2).ringId();
        cluster.act(new Action.Degrade(
                SimulatedCluster.nodes(1, 3),
                SimulatedCluster.nodes(2),
                List.of(FrameStream.CONTROL),
                LinkConditions.CALM.losing(1000)));

        for (int write = 0; write < 20; write++) {
            cluster.await(on(2).put("a", write), SOON);
        }

        assertThat(cluster.view(2).ringId()).isEqualTo(ring);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldShowAWriteToNobodyBeforeAMajorityHasStoredIt(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        slowDisks(Duration.ofSeconds(2), 2);
        slowDisks(Duration.ofMinutes(1), 3);

        final CompletionStage<Place> write = on(1).put("a", 1);
        cluster.runFor(SOON);
        assertThat(write).isNotDone();
        assertThat(on(1).local().get("a")).isEmpty();

        cluster.runFor(Duration.ofSeconds(2));
        assertThat(write).isCompleted();
        assertThat(on(3).local().get("a")).isPresent();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldStoreManyWritesWithOneSync(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        slowDisks(SOON, 1, 2, 3);

        final List<CompletionStage<Place>> writes = IntStream.range(0, 300)
                .mapToObj(number -> on(1 + number % 3).put("k" + number, number))
                .toList();
        cluster.runFor(SOON.multipliedBy(2));

        assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldStopOneByOneWithoutWaitingAndContinueWithAnyMajority(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        await(on(1).put("a", 1));
        cluster.leave(1).runFor(SOON);
        await(on(2).put("b", 2));
        cluster.leave(2).runFor(SOON).leave(3).runFor(SOON);
        assertThat(cluster.up().size()).isZero();

        start(1);
        assertThat(on(1).local().isServing()).isFalse();
        assertThat(on(1).local().toMap()).containsOnlyKeys("a");

        start(3);
        assertThat(keysOn(1)).containsOnly("a", "b");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldEndEntriesWithTheirNodeButNotByTheTimeOfAnOutage(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        await(on(1).put("here", 1, Lifetime.EPHEMERAL));
        await(on(1).put("timed", 1, Lifetime.ttl(Duration.ofSeconds(10))));

        cluster.crash(1, 2, 3).runFor(Duration.ofHours(1));
        start();
        assertThat(keysOn(1)).containsOnly("timed");

        cluster.runFor(A_WHILE);
        assertThat(keysOn(1)).isEmpty();
    }

    /** Only nodes 1 and 2 have the entry b. */
    private void writeWithoutNode3AndCrash() {
        await(on(1).put("a", 1));
        cluster.runFor(SOON).kill(3);
        await(on(1).put("b", 2));
        cluster.runFor(SOON).crash(1, 2);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldNotCountADamagedFileAndReplaceItByTheStateOfTheOthers(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        writeWithoutNode3AndCrash();
        cluster.damageDurableState(1);

        start(1, 3);
        assertThat(whyNotReady(3)).contains("node 2 has no replica here but may have a more recent state");

        start(2);
        cluster.crash(1, 2, 3);
        start(1, 3);
        assertThat(keysOn(1)).containsOnly("a", "b");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldWaitForAnOperatorIfAMajorityHasLostItsFiles(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        writeWithoutNode3AndCrash();
        cluster.loseDisk(1).loseDisk(2);

        start();
        assertThat(whyNotReady(3)).startsWith("nodes 1 2 have no intact file, so the most recent state may be lost");

        assertThat(await(cluster.totemic(3).replicas().forceRecovery(GROUP))).isTrue();
        assertThat(keysOn(1)).containsOnly("a");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotTakeAMinorityForAMajorityBecauseFewerVotesAreExpected(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        writeWithoutNode3AndCrash();
        start(3);

        await(cluster.totemic(3).quorum().setExpectedVotes(1));
        cluster.runFor(SOON);
        assertThat(whyNotReady(3)).contains("Replicas.forceRecovery");

        assertThat(await(cluster.totemic(3).replicas().forceRecovery(GROUP))).isTrue();
        await(on(3).put("c", 3));
        assertThat(keysOn(3)).containsOnly("a", "c");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotDoSoEitherIfTheMinorityHasKeptRunning(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        cluster.partition(SimulatedCluster.nodes(1, 2)).runFor(A_WHILE);
        await(on(1).put("a", 1));
        cluster.crash(1, 2);

        await(cluster.totemic(3).quorum().setExpectedVotes(1));
        cluster.runFor(SOON);

        assertThat(whyNotReady(3)).contains("Replicas.forceRecovery");
    }

    @SimulatedTest(nodes = 5, seeds = 1)
    void shouldWaitForTheSmallerMajorityThatHasConfirmedWithFewerExpectedVotes(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        cluster.kill(4, 5).awaitOneRing().runFor(SOON);
        await(cluster.totemic(1).quorum().setExpectedVotes(3));
        cluster.runFor(SOON);
        writeWithoutNode3AndCrash();

        start(3, 4, 5);
        assertThat(on(3).local().isServing()).isFalse();

        start(2);
        assertThat(keysOn(5)).containsOnly("a", "b");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldGrowFromOneNodeToThree(final SimulatedCluster simulated) {
        cluster = simulated;
        maps = cluster.spawnOnEach("map", node -> ReplicatedMap.create(node, "numbers", DURABLE));
        start(1);
        await(cluster.totemic(1).quorum().setExpectedVotes(1));
        await(on(1).put("a", 1));

        start(2, 3);

        assertThat(keysOn(3)).containsOnly("a");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldContinueWithOneFailingDiskAndWaitWithTwo(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        cluster.failDurableWrites(1);
        await(on(1).put("a", 1));
        cluster.runFor(SOON);
        assertThat(whyNotReady(1)).contains("totemic.map_numbers", "cannot be written", "Input/output error");

        cluster.failDurableWrites(2);
        final CompletionStage<Place> write = on(3).put("b", 2);
        cluster.runFor(Duration.ofSeconds(5));
        assertThat(write).isNotDone();

        cluster.heal().runFor(Duration.ofSeconds(3));
        assertThat(write).isCompleted();
        assertThat(whyNotReady(1)).isEmpty();
        cluster.crash(1, 2, 3);
        start(1, 2);
        assertThat(keysOn(1)).containsOnly("a", "b");
    }

    /** The next process read from the kernel's cache what was not on the disk, and appended to it. */
    @SimulatedTest(nodes = 1, seeds = 20)
    void shouldNotBuildOnAWriteWhoseSyncFailedBeforeARestart(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        cluster.failDurableWrites(1);
        final CompletionStage<Place> failed = on(1).put("a", 1);
        cluster.runFor(SOON);
        assertThat(failed).isNotDone();

        cluster.kill(1).heal();
        start();
        await(on(1).put("b", 2));
        cluster.crash(1);
        start();

        assertThat(keysOn(1)).contains("b");
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldConfirmNoWriteFromMemoryWhileItBecomesDurableNodeByNode(final SimulatedCluster simulated) {
        open(simulated, IN_MEMORY);
        await(on(1).put("old", 0));

        deploy(1, DURABLE, Level.CURRENT);
        assertThatThrownBy(() -> await(on(1).put("refused", 1)))
                .hasStackTraceContaining("REFUSED")
                .hasStackTraceContaining("nodes 2 3 have opened it with ofInMemory");
        await(on(2).put("from memory", 2));
        assertThat(keysOn(1)).containsOnly("old", "from memory");
        assertThat(cluster.totemic(1).replicas().areServing())
                .as("ready, so that the deploy goes on")
                .isTrue();

        deploy(2, DURABLE, Level.CURRENT);
        deploy(3, DURABLE, Level.CURRENT);
        await(on(1).put("new", 1));
        cluster.crash(1, 2, 3);
        start(2, 3);

        assertThat(keysOn(3)).containsOnly("old", "from memory", "new");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldServeThroughAnUpgradeFromAReleaseThatHadItInMemory(final SimulatedCluster simulated) {
        simulated.all().forEach(node -> simulated.act(new Action.Build(node, Level.V0_6)));
        open(simulated, IN_MEMORY);

        // Two nodes are upgraded and go back, and then all are upgraded.
        final int[] nodes = {1, 2, 2, 1, 1, 2, 3};
        for (int step = 0; step < nodes.length; step++) {
            final boolean isBack = step == 2 || step == 3;
            deploy(nodes[step], isBack ? IN_MEMORY : DURABLE, isBack ? Level.V0_6 : Level.CURRENT);
            await(on(nodes[step]).put("step " + step, step));
        }
        cluster.crash(1, 2, 3);
        start(2, 3);

        assertThat(keysOn(3)).hasSize(nodes.length);
    }

    private void deploy(final int node, final MapSettings<String, Integer> next, final Level build) {
        settings = next;
        cluster.leave(node).act(new Action.Build(NodeId.of(node), build));
        start(node);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldStayDurableBesideAReplicaThatIsNotSetSo(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        settings = IN_MEMORY;
        cluster.kill(3);
        start(3);
        slowDisks(Duration.ofSeconds(2), 2);

        final CompletionStage<Place> write = on(3).put("a", 1);
        cluster.runFor(SOON);
        assertThat(write).isNotDone();
        await(write);

        cluster.kill(2).awaitOneRing().runFor(SOON);
        assertThat(whyNotReady(3)).contains("needs durable replicas on more than half of the nodes: 1 more");
        assertThat(await(cluster.totemic(3).replicas().forceRecovery(GROUP))).isFalse();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotBringBackFilesThatAStateInMemoryHasOutlived(final SimulatedCluster simulated) {
        open(simulated, DURABLE);
        cluster.crash(1, 2, 3);
        settings = IN_MEMORY.withNewLife(NewLife.WHEN_COMPLETE);
        start();
        await(on(1).put("a", 1));

        cluster.crash(1, 2, 3);
        settings = DURABLE;
        start();

        assertThat(whyNotReady(1)).contains("may be lost");
    }
}
