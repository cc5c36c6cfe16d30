/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static io.totemic.simulation.keeper.KeptCluster.A_WHILE;
import static io.totemic.simulation.keeper.KeptCluster.DURABLE;
import static io.totemic.simulation.keeper.KeptCluster.IN_MEMORY;
import static io.totemic.simulation.keeper.KeptCluster.MAP;
import static io.totemic.simulation.keeper.KeptCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.keeper.Keeper;
import io.totemic.keeper.Voter;
import io.totemic.lock.LeaderElection;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.core.NewLife;
import io.totemic.replicated.engine.ReplicaActors;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Applications on nodes 1 and 2, and a keeper on node 3. */
@Tag("full")
@Tag("virtual")
final class KeeperBesideApplicationsTest {

    private static final String LARGE = "x".repeat(600_000);

    record Seat(String row, int number) {}

    @SimulatedTest(seeds = 6)
    void shouldOutliveAnyOneNode(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var maps = kept.filled(kept.settings());
        final int lost = (int) (1 + cluster.seed() % 3);
        final var survivor = maps.get(lost == 1 ? 1 : 0);

        cluster.kill(lost);

        assertThat(cluster.await(survivor.update("a", was -> was.orElseThrow() + "!"), SOON)
                        .value())
                .isEqualTo("first!");
    }

    @SimulatedTest(seeds = 2)
    void shouldFollowAllStatesOnceTheNodeOfAnApplicationBecomesAKeeper(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster);
        Keeper.startBesideApplication(cluster.totemic(3));
        cluster.coordinator(1).election("before");
        cluster.runFor(SOON);
        assertThat(kept.replicas(3)).isEmpty();

        Keeper.start(cluster.totemic(3));
        for (int i = 0; i < 10; i++) {
            cluster.runFor(SOON).coordinator(1).election("after " + i);
        }
        cluster.runFor(SOON);

        assertThat(kept.replicas(3)).hasSize(11);
    }

    @SimulatedTest(seeds = 8)
    void shouldGiveAStaleApplicationWhatOnlyTheKeeperStillHas(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var maps = kept.filled(DURABLE);
        cluster.kill(2).await(maps.get(0).put("a", "second"), A_WHILE);
        cluster.crash(1);
        if (cluster.seed() % 2 == 0) {
            cluster.restart(3);
        }

        cluster.start(2);

        assertThat(cluster.await(kept.open(2, DURABLE).get("a"), A_WHILE)
                        .orElseThrow()
                        .value())
                .isEqualTo("second");
    }

    @SimulatedTest(seeds = 3)
    void shouldDoSoForAMapInMemoryAfterAPartition(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var maps = kept.filled(IN_MEMORY);
        cluster.partition(SimulatedCluster.nodes(1, 3)).await(maps.get(0).put("a", "second"), A_WHILE);

        cluster.crash(1).heal();

        assertThat(cluster.await(maps.get(1).get("a"), A_WHILE).orElseThrow().value())
                .isEqualTo("second");
    }

    @SimulatedTest(seeds = 4)
    void shouldStoreOnlyWhatTheApplicationsStore(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final boolean isDurable = cluster.seed() % 2 == 0;

        kept.filled(kept.settings());

        assertThat(kept.replica(3).isDurable()).contains(isDurable);
        assertThat(kept.files(3)).hasSize(isDurable ? 1 : 0);
        assertThat(kept.replica(3).hasOnlyKeepers()).isFalse();
    }

    @SimulatedTest(seeds = 2)
    void shouldFollowAReleaseThatMakesTheMapDurable(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        kept.filled(IN_MEMORY);
        for (int node = 1; node <= 2; node++) {
            assertThat(kept.files(3)).isEmpty();
            cluster.kill(node).start(node).await(kept.open(node, DURABLE).read(), A_WHILE);
            cluster.runFor(SOON);
        }

        cluster.crash(1, 2, 3).start(2, 3);

        assertThat(cluster.await(kept.open(2, DURABLE).get("a"), A_WHILE)).isPresent();
    }

    @SimulatedTest(seeds = 2)
    void shouldLetTheApplicationsDecideWhenALostMapBeginsAnew(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final boolean mayBegin = cluster.seed() == 1;
        final var settings = IN_MEMORY.withNewLife(mayBegin ? NewLife.WHEN_COMPLETE : NewLife.WHEN_TOLD);
        kept.filled(settings);
        cluster.crash(1, 2, 3).start();

        kept.open(1, settings);
        kept.open(2, settings);
        cluster.runFor(A_WHILE);

        assertThat(kept.isReady(1)).isEqualTo(mayBegin);
    }

    @SimulatedTest(seeds = 2)
    void shouldNotTakeLeasedReadsAway(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var map = kept.filled(kept.settings().withLeasedReads()).get(0);

        cluster.partition(SimulatedCluster.nodes(2, 3));

        assertThat(cluster.await(map.get("a"), Duration.ofMillis(10))).isPresent();
    }

    @SimulatedTest(seeds = 3)
    void shouldRespectTheLeaseOfAnAbsentReaderAfterARestart(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 2, 3);
        final var map = kept.open(1, DURABLE.withLeasedReads());
        cluster.await(map.put("a", "first"), SOON);
        cluster.runFor(SOON).await(map.read(), SOON);
        assertThat(map.read()).isCompleted();

        cluster.partition(SimulatedCluster.nodes(2, 3)).restart(2, 3);
        cluster.runUntil(() -> kept.isReady(2), A_WHILE);

        assertThat(kept.reason(2)).isEmpty();
        assertThat(map.read()).isNotCompleted();
    }

    @SimulatedTest(seeds = 1)
    void shouldPassOnKeysOfAnyClassAndLeaveTheLimitToTheWriters(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var settings = MapSettings.of(Seat.class, String.class).withLimitBytes(1_000);
        final var map = kept.open(1, settings);
        kept.open(2, settings);
        cluster.await(map.read(), SOON);
        cluster.runFor(SOON).kill(2).await(map.put(new Seat("b", 7), "taken"), A_WHILE);
        assertThatThrownBy(() -> cluster.await(map.put(new Seat("b", 8), "x".repeat(900)), SOON))
                .hasStackTraceContaining("its limit is 1000");

        cluster.kill(1).start(2);
        final var read = cluster.await(kept.open(2, settings).read(), A_WHILE);

        assertThat(read.size()).isEqualTo(1);
        assertThat(read.get(new Seat("b", 7))).isPresent();
        assertThat(NodeServices.of(cluster.totemic(3)).budget().states())
                .filteredOn(state -> state.group().equals(KeptCluster.MAP))
                .singleElement()
                .satisfies(state -> assertThat(state.footprint().limitBytes()).isZero());
    }

    @SimulatedTest(seeds = 2)
    void shouldBeginANewMapWhenTheKeeperIsBack(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        cluster.kill(3);
        final var map = kept.open(1, kept.settings());
        kept.open(2, kept.settings());
        assertThatThrownBy(() -> cluster.await(map.put("a", "b"), A_WHILE))
                .hasStackTraceContaining("NOT_READY: it is new")
                .hasStackTraceContaining("node 3 has not joined");

        cluster.start(3).await(map.put("a", "b"), A_WHILE);
    }

    @SimulatedTest(seeds = 4)
    void shouldDestroyAMapOnlyTogetherWithTheKeeper(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var map = kept.filled(kept.settings()).get(0);
        cluster.kill(3).runFor(SOON);
        assertThatThrownBy(() -> cluster.await(map.destroy(), A_WHILE)).hasStackTraceContaining("is not on 3");

        cluster.start(3).await(map.destroy(), A_WHILE);
        cluster.restart(3).runFor(A_WHILE);

        assertThat(kept.replicas(3)).isEmpty();
        assertThat(kept.files(3)).isEmpty();
    }

    @SimulatedTest(seeds = 4)
    void shouldNotFollowAMemberThatIsStillLeavingADestroyedMap(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var map = kept.filled(kept.settings()).get(0);
        cluster.act(new Action.SlowDisk(NodeId.of(3), 300_000_000));
        final var destroyed = map.destroy();
        cluster.runFor(Duration.ofMillis(250)).blockReplicas(2).await(destroyed, A_WHILE);

        cluster.runFor(SOON);

        assertThat(cluster.await(cluster.totemic(3).groups(), SOON).get(MAP))
                .extracting(GroupMember::node)
                .containsExactly(NodeId.of(2));
        assertThat(kept.replicas(3)).isEmpty();
        cluster.heal();
    }

    @SimulatedTest(seeds = 6)
    void shouldFollowAMapThatIsOpenedRightAfterItsDestruction(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final var maps = kept.filled(kept.settings());
        maps.get(0).destroy();
        cluster.runUntil(() -> maps.stream().allMatch(ReplicatedMap::isClosed), SOON);

        kept.open(2, IN_MEMORY);

        assertThat(cluster.await(kept.open(1, IN_MEMORY).read(), SOON).size()).isZero();
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepAMapThatTheApplicationsHaveClosedAndStayReady(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        kept.filled(kept.settings()).forEach(ReplicatedMap::close);

        cluster.runFor(Duration.ofMinutes(6));

        assertThat(kept.replica(3).hasOnlyKeepers()).isTrue();
        assertThat(kept.reason(3)).startsWith("only keepers have it open");
        assertThat(kept.isReady(3)).isTrue();
        kept.open(2, kept.settings());
        assertThat(cluster.await(kept.open(1, kept.settings()).get("a"), A_WHILE))
                .isPresent();
    }

    @SimulatedTest(seeds = 1)
    void shouldRefuseWritesBeyondTheBudgetOfTheKeeper(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        List.of(1, 2, 3).forEach(node -> kept.budget(node, node == 3 ? 1 : 100));
        final var map = kept.filled(DURABLE).get(0);
        cluster.await(map.put("a", LARGE), SOON);

        assertThatThrownBy(() -> cluster.await(map.put("b", LARGE), SOON))
                .hasStackTraceContaining("the budget of node 3");
    }

    @SimulatedTest(seeds = 2)
    void shouldRefuseAMapThatHasOutgrownTheKeeperUntilItShrinks(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        List.of(1, 2).forEach(node -> kept.budget(node, 16));
        final var map = kept.filled(kept.settings()).get(0);
        cluster.kill(3);
        List.of("a", "b", "c", "d").forEach(key -> cluster.await(map.put(key, LARGE), A_WHILE));

        cluster.loseDisk(3).start(3);
        kept.budget(3, 1);
        cluster.runFor(A_WHILE);

        assertThat(kept.isReady(3)).isFalse();
        assertThat(kept.reason(3)).contains("it is not kept", "budget of 1 MiB", "larger heap");
        assertThat(kept.keeper(3).keep(MAP)).get().asString().contains("larger heap");
        List.of("a", "b", "c").forEach(key -> cluster.await(map.remove(key), SOON));
        cluster.runUntil(() -> kept.reason(3).isEmpty(), SOON);
    }

    @SimulatedTest(seeds = 2)
    void shouldNeverLeadAndPassTheLeadershipOn(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final LeaderElection first = LeaderElection.open(cluster.totemic(1), "it");
        cluster.runUntil(first::isLeader, A_WHILE);
        final LeaderElection second = LeaderElection.open(cluster.totemic(2), "it");
        cluster.runFor(SOON);
        assertThat(kept.reason(3)).isEmpty();

        cluster.kill(1).runUntil(second::isLeader, SOON);
    }

    @SimulatedTest(seeds = 1)
    void shouldSayThatAStateMachineCannotBeKept(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        final StateMachine<String, String, String> echo = new StateMachine<>() {
            @Override
            public String initialState() {
                return "";
            }

            @Override
            public Applied<String, String> apply(
                    final String state, final String command, final GroupMember sender, final Place place) {
                return new Applied<>(command, state);
            }
        };
        final var own = cluster.spawn(
                1,
                "own",
                node -> ReplicatedStateMachine.create(
                        node,
                        "own",
                        echo,
                        ReplicationSettings.ofInMemory(node.codecOf(String.class), node.codecOf(String.class))));

        cluster.runFor(SOON);

        assertThat(kept.isReady(1)).isFalse();
        assertThat(kept.reason(1)).contains("node 3 never will", "state machine of an application");
        assertThat(kept.replicas(3)).isEmpty();
        final var once = cluster.spawn(
                1,
                "once",
                node -> ExactlyOnce.create(
                        node,
                        "once",
                        echo,
                        ReplicationSettings.of(node.codecOf(String.class), node.codecOf(String.class)),
                        node.codecOf(String.class)));
        cluster.runFor(SOON);
        final CompletableFuture<Answer<String>> plain = new CompletableFuture<>();
        final CompletableFuture<Answer<String>> repeated = new CompletableFuture<>();
        own.tell(ReplicaActors.execute("a", plain::complete));
        once.tell(ReplicaActors.execute("a", repeated::complete));
        assertThat(cluster.await(plain, SOON).toString()).contains("Refused", "Run the application there");
        assertThat(cluster.await(repeated, SOON).toString()).contains("Run the application there");
    }

    @SimulatedTest(seeds = 1)
    void shouldStayReadyWhileAReleaseAddsAMap(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 3);
        kept.open(1, DURABLE);

        cluster.runFor(SOON);

        assertThat(kept.reason(1)).contains("node 2 has not");
        assertThat(List.of(1, 3)).allMatch(kept::isReady);
    }

    @SimulatedTest(seeds = 2)
    void shouldNameTheRemedyBesideADaemonThatOnlyVotes(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster);
        Voter.start(cluster.totemic(3));
        assertThat(cluster.runFor(A_WHILE).await(cluster.totemic(3).groups(), SOON))
                .doesNotContainKey(Keeping.VOTERS);
        kept.budget(1, 100);
        final var map = kept.open(1, kept.settings());
        kept.open(2, kept.settings());

        assertThatThrownBy(() -> cluster.await(map.put("a", "b"), A_WHILE))
                .hasStackTraceContaining("node 3 only votes. Set keep: yes");
        assertThat(kept.isReady(1)).isFalse();

        cluster.kill(3)
                .runFor(SOON)
                .start(3)
                .runUntil(() -> kept.reason(1).matches("it is new(?!.*not joined).*"), A_WHILE);
        assertThat(kept.reason(1)).doesNotContain("only votes");
        Keeper.start(cluster.totemic(3));
        cluster.await(map.put("a", "b"), A_WHILE);
    }
}
