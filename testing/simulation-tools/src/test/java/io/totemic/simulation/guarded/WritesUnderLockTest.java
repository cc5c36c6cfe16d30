/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.guarded;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.lock.Candidate;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.lock.engine.LockType;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeSet;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A write that was taken under a lock is not made after that lock was lost. */
@Tag("full")
@Tag("virtual")
final class WritesUnderLockTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration CUT = Duration.ofSeconds(4);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");

    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, String>> maps;
    private ServicePerNode<Locks> locks;

    private void onThreeNodes(final Runnable test) {
        THREE.check(simulated -> {
            cluster = simulated;
            maps = cluster.openOnEach(
                    node -> ReplicatedMap.open(node, "stock", MapSettings.of(String.class, String.class)));
            locks = cluster.openOnEach(node -> Locks.open(node, "locks"));
            cluster.start().await(maps.on(3).put("shoes", "first"), LONG);
            test.run();
        });
    }

    private Locks.Held acquire(final int node) {
        return (Locks.Held) cluster.await(locks.on(node).acquire("stock", LockTable.Mode.EXCLUSIVE, LONG), LONG);
    }

    private void cutOffNodeThree() {
        cluster.partition(nodes(1, 2), nodes(3));
    }

    private void writeAsNextHolder() {
        acquire(1);
        cluster.await(maps.on(1).put("shoes", "of the next holder"), LONG);
    }

    private void expectGivenUp(final CompletionStage<?> late) {
        final Throwable thrown = cluster.await(late.handle((result, failure) -> failure), LONG);
        assertThat(thrown).rootCause().isInstanceOf(NotDoneException.class).hasMessageContaining("has been lost since");
    }

    private String shoes() {
        return cluster.runFor(CUT)
                .await(maps.on(1).get("shoes"), LONG)
                .orElseThrow()
                .value();
    }

    /** The holder is cut off, does something, and calls {@code put} after the delay. */
    private void expectLateWriteGivenUp(final Duration delay, final Consumer<Locks.Held> afterwards) {
        onThreeNodes(() -> {
            final Locks.Held held = acquire(3);
            cutOffNodeThree();
            cluster.runFor(delay);
            final CompletionStage<?> late = maps.on(3).put("shoes", "late");
            afterwards.accept(held);
            writeAsNextHolder();

            cluster.heal();

            expectGivenUp(late);
            assertThat(shoes()).isEqualTo("of the next holder");
            cluster.await(maps.on(3).put("shoes", "a later call"), LONG);
        });
    }

    @Test
    void shouldNotRepeatAWriteThatWasUnderWayAtTheCut() {
        expectLateWriteGivenUp(Duration.ofMillis(500), held -> {});
    }

    @Test
    void shouldNotSendAWriteThatWasTakenJustAfterTheLeaseEnded() {
        expectLateWriteGivenUp(Duration.ofMillis(1_200), held -> {});
    }

    @Test
    void shouldNotRepeatAWriteIfTheHolderReleasesItsLockWhileCutOff() {
        expectLateWriteGivenUp(Duration.ofMillis(100), Locks.Held::release);
    }

    @Test
    void shouldNotMakeAWriteThatHasWaitedInABlockedDispatcher() {
        onThreeNodes(() -> {
            acquire(3);
            cluster.blockReplicaDispatcher(3);
            final CompletionStage<?> late = maps.on(3).put("shoes", "late");
            cutOffNodeThree();
            writeAsNextHolder();

            cluster.heal().unblockReplicas(3);

            expectGivenUp(late);
            assertThat(shoes()).isEqualTo("of the next holder");
        });
    }

    /** The node stays on the ring. Its lock passes on while the write waits in the mailbox of the replica. */
    @Test
    void shouldNotMakeAWriteThatHasWaitedInABlockedReplica() {
        onThreeNodes(() -> {
            acquire(3);
            cluster.blockReplicas(3);
            final CompletionStage<?> late = maps.on(3).put("shoes", "late");
            writeAsNextHolder();
            cluster.unblockReplicas(3);
            expectGivenUp(late);
            assertThat(shoes()).isEqualTo("of the next holder");
        });
    }

    @Test
    void shouldGiveUpFunctionsJobsAndEventsToo() {
        onThreeNodes(() -> {
            final ServicePerNode<WorkQueue<String>> queues =
                    cluster.openOnEach(node -> ReplicatedQueue.open(node, "mails", QueueSettings.of(String.class)));
            final var topics = cluster.openOnEach(
                    node -> ReplicatedTopic.open(node, "news", TopicSettings.ofInMemory(String.class)));
            cluster.await(queues.on(3).counts(), LONG);
            cluster.await(topics.on(3).publish("", "first"), LONG);
            acquire(3);
            cutOffNodeThree();
            final CompletionStage<?> function = maps.on(3).update("shoes", before -> "late");
            final CompletionStage<?> job = queues.on(3).put("late");
            final CompletionStage<?> event = topics.on(3).publish("", "late");
            writeAsNextHolder();

            cluster.heal();

            expectGivenUp(function);
            expectGivenUp(job);
            expectGivenUp(event);
            assertThat(cluster.await(queues.on(1).counts(), LONG).ready()).isZero();
        });
    }

    @Test
    void shouldGuardTheWritesOfAnActorThatHoldsASingleLock() {
        onThreeNodes(() -> {
            final PerNode<LockTable.Command> single =
                    cluster.spawnOnEach("single", node -> LockType.tableOfSingleton(node, "single", Optional.empty()));
            final Probe<LockTable.Event> owner = cluster.probe(LockTable.Event.class);
            single.on(3).tell(new LockTable.Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, owner.ref()));
            assertThat(owner.await(1, LONG)).last().isInstanceOf(LockTable.Granted.class);
            cutOffNodeThree();
            final CompletionStage<?> late = maps.on(3).put("shoes", "late");

            cluster.runFor(CUT).heal();

            expectGivenUp(late);
            assertThat(shoes()).isEqualTo("first");
        });
    }

    @Test
    void shouldRepeatAWriteIfItsNodeHeldNoLockOrHasKeptIt() {
        onThreeNodes(() -> {
            cluster.await(acquire(3).release(), LONG);
            acquire(1);
            cutOffNodeThree();
            final CompletionStage<?> ofHolder = maps.on(1).put("boots", "of the holder");
            final CompletionStage<?> unrelated = maps.on(3).put("shoes", "under no lock");

            cluster.runFor(CUT).heal();

            cluster.await(ofHolder, LONG);
            cluster.await(unrelated, LONG);
            assertThat(shoes()).isEqualTo("under no lock");
        });
    }

    /** The keeper of the leader has its first write when the fault begins, and the client has the later ones. */
    private void expectLeaderOverwritesNothing(final Consumer<SimulatedClient> fault) {
        THREE.check(simulated -> {
            cluster = simulated.keepOn(1, 2, 3).start().awaitOneRing();
            final SimulatedClient first = cluster.client(3);
            final TotemicClient second = cluster.client(1).totemic();
            final SharedMap<String, String> ofFirst = first.totemic().map("stock", String.class, String.class);
            final SharedMap<String, String> ofSecond = second.map("stock", String.class, String.class);
            final Election leading = first.totemic().election("stock");
            cluster.runUntil(leading::isLeader, LONG).await(ofFirst.put("shoes", "first"), LONG);
            final Election next = second.election("stock");

            fault.accept(first);
            ofFirst.put("shoes", "late");
            cluster.runFor(Duration.ofMillis(100));
            ofFirst.put("shoes", "later");
            final CompletionStage<?> function = ofFirst.update("shoes", before -> "of a function that reads first");
            cluster.runUntil(next::isLeader, LONG).await(ofSecond.put("shoes", "of the next leader"), LONG);
            first.heal();
            cluster.heal().runFor(Duration.ofSeconds(10));
            expectGivenUp(function);

            assertThat(cluster.await(ofSecond.get("shoes"), LONG).orElseThrow().value())
                    .isEqualTo("of the next leader");
        });
    }

    @Test
    void shouldNotMakeTheWritesOfAClientWhoseOnlyKeeperWasCutOff() {
        expectLeaderOverwritesNothing(client -> {
            final NodeSet keeper = NodeSet.of(client.node().orElseThrow());
            cluster.partition(keeper, cluster.all().minus(keeper));
        });
    }

    @Test
    void shouldNotMakeTheWritesOfAClientThatWasCutOff() {
        expectLeaderOverwritesNothing(SimulatedClient::cutOff);
    }
}
