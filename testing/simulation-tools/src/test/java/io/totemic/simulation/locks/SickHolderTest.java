/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.Limits;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.queue.Job;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.Redelivery;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What was given to a node is taken back when its replicas block, although no round waits for them. */
@Tag("full")
@Tag("virtual")
final class SickHolderTest {
    /** One and a half times {@code silence}, and 50 ms for the round that follows. */
    private static final Duration FOUND_WITHIN = Duration.ofMillis(1_400);

    private static final Duration SETTLED = Duration.ofSeconds(6);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private SimulatedCluster cluster;

    private void check(final Runnable steps) {
        Seeds.ofNodes(3)
                .count(2)
                .totem("token", "3000")
                .totem("totemic.silence", "900")
                .check(given -> {
                    cluster = given;
                    steps.run();
                });
    }

    private Duration passedOnWithin() {
        return FOUND_WITHIN.plus(cluster.await(cluster.totemic(1).membershipTimeout(), LIMIT));
    }

    private void expectNamed(final int sick) {
        cluster.all()
                .forEach(node -> assertThat(sickOn(node.value()))
                        .containsExactly(new SickNode(NodeId.of(sick), Symptom.REPLICA_DOES_NOT_REPORT)));
    }

    private List<SickNode> sickOn(final int node) {
        return NodeServices.of(cluster.totemic(node)).registry().sickNodes();
    }

    private ServicePerNode<Locks> startWithLocks() {
        final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "stock"));
        cluster.start().awaitOneRing().runFor(SETTLED);
        return locks;
    }

    private static CompletableFuture<Locks.Held> acquire(final Locks locks) {
        return locks.acquire("a", Mode.EXCLUSIVE, LIMIT)
                .thenApply(Locks.Held.class::cast)
                .toCompletableFuture();
    }

    @Test
    void shouldTakeBackALockThatHasPassedToABlockedWaiter() {
        check(() -> {
            final ServicePerNode<Locks> locks = startWithLocks();
            final Locks.Held first = cluster.await(acquire(locks.on(1)), LIMIT);
            final var givenUp = locks.on(3).acquire("a", Mode.EXCLUSIVE, Duration.ofSeconds(2));
            cluster.runFor(Duration.ofMillis(500)).blockReplicas(3).await(first.release(), LIMIT);

            final Locks.Held next = cluster.await(acquire(locks.on(2)), passedOnWithin());

            expectNamed(3);
            assertThat(cluster.await(givenUp, LIMIT)).isInstanceOf(Locks.NotHeld.class);
            cluster.unblockReplicas(3).await(next.release(), LIMIT);
            cluster.await(acquire(locks.on(3)), SETTLED);
            assertThat(sickOn(1)).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeBackTheLockOfABlockedHolder(final boolean isReleased) {
        check(() -> {
            final ServicePerNode<Locks> locks = startWithLocks();
            final Locks.Held first = cluster.await(acquire(locks.on(3)), LIMIT);
            final CompletableFuture<Locks.Held> next = acquire(locks.on(2));
            cluster.runFor(SETTLED).blockReplicas(3);
            if (isReleased) {
                first.release();
            }

            cluster.runUntil(() -> !first.isHeld(), FOUND_WITHIN);
            assertThat(next).isNotDone();

            assertThat(cluster.await(next, passedOnWithin()).token()).isGreaterThan(first.token());
            expectNamed(3);
        });
    }

    @Test
    void shouldLeaveALockWithAHolderWhoseReplicaIsOnlyHeldUpBriefly() {
        check(() -> {
            final Locks.Held held = cluster.await(acquire(startWithLocks().on(3)), LIMIT);

            for (int i = 0; i < 10; i++) {
                cluster.blockReplicas(3).runFor(Duration.ofMillis(850)).unblockReplicas(3);
                cluster.runFor(Duration.ofMillis(70));
            }

            assertThat(held.whenSuspended()).isNotDone();
            assertThat(sickOn(1)).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldElectAnotherLeader(final boolean isWholeDispatcher) {
        check(() -> {
            final ServicePerNode<LeaderElection> elections =
                    cluster.openOnEach(node -> LeaderElection.open(node, "it"));
            cluster.start()
                    .runUntil(() -> leaders(elections).size() == 1, LIMIT)
                    .runFor(SETTLED);
            final int first = leaders(elections).get(0);

            (isWholeDispatcher ? cluster.blockReplicaDispatcher(first) : cluster.blockReplicas(first))
                    .runUntil(() -> leaders(elections).isEmpty(), FOUND_WITHIN);
            cluster.runUntil(() -> !leaders(elections).isEmpty(), passedOnWithin());

            assertThat(leaders(elections)).hasSize(1).doesNotContain(first);
            expectNamed(first);
        });
    }

    private static List<Integer> leaders(final ServicePerNode<LeaderElection> elections) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> elections.on(node).isLeader())
                .boxed()
                .toList();
    }

    @Test
    void shouldMoveASingleton() {
        check(() -> {
            final TreeSet<Integer> running = new TreeSet<>();
            cluster.spawnOnEach(
                    "singleton",
                    node -> ClusterSingleton.create(
                            node,
                            "it",
                            token -> Behaviors.setup(context -> {
                                assertThat(running).isEmpty();
                                running.add(node.self().value());
                                return Behaviors.receive(Object.class)
                                        .onSignal(PostStop.class, signal -> {
                                            running.remove(node.self().value());
                                            return Behaviors.same();
                                        })
                                        .build();
                            })));
            cluster.start().runUntil(() -> !running.isEmpty(), LIMIT).runFor(SETTLED);
            final int first = running.first();

            cluster.blockReplicas(first).runFor(passedOnWithin());

            assertThat(running).hasSize(1).doesNotContain(first);
            expectNamed(first);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldMoveRoles(final int sick) {
        check(() -> {
            final List<String> workloads = List.of("a", "b", "c");
            final ServicePerNode<Roles> roles = cluster.openOnEach(
                    node -> Roles.open(node, "it", workloads, Redundancy.of(1, 0), new Roles.Listener() {}));
            cluster.start().runUntil(() -> activeOn(roles, sick) > 0, LIMIT).runFor(SETTLED);
            assertThat(activeOn(roles, sick)).isPositive();

            cluster.blockReplicas(sick).runFor(passedOnWithin().plusSeconds(1));

            assertThat(activeOn(roles, sick)).isZero();
            assertThat(activeOn(roles, 2) + activeOn(roles, 4 - sick)).isEqualTo(workloads.size());
            expectNamed(sick);
        });
    }

    private static long activeOn(final ServicePerNode<Roles> roles, final int node) {
        return roles.on(node).workloads().stream()
                .filter(work -> roles.on(node).token(work).isPresent())
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocked replicas", "failed writes", "hung disk"})
    void shouldDeliverTheJobsOfASickConsumer(final String fault) {
        check(() -> {
            final ServicePerNode<WorkQueue<String>> queues =
                    cluster.openOnEach(node -> ReplicatedQueue.open(node, "mails", QueueSettings.of(String.class)));
            cluster.start().await(queues.on(1).counts(), LIMIT);
            final List<Job<String>> handled = new ArrayList<>();
            queues.on(3).consume(4, Redelivery.DEFAULT.withPauseAfterLoss(Duration.ZERO), handled::add);
            cluster.runFor(SETTLED);
            switch (fault) {
                case "blocked replicas" -> cluster.blockReplicas(3);
                case "failed writes" -> cluster.failDurableWrites(3);
                default -> cluster.act(new Action.SlowDisk(NodeId.of(3), LIMIT.toNanos()));
            }
            cluster.await(queues.on(1).put("first"), LIMIT);
            queues.on(2).consume(1, handled::add);

            cluster.runUntil(() -> !handled.isEmpty(), FOUND_WITHIN);
            cluster.await(handled.get(0).whenAcknowledged(), FOUND_WITHIN);

            cluster.runFor(SETTLED);
            assertThat(handled).hasSize(1);
            assertThat(sickOn(1)).extracting(SickNode::node).containsExactly(NodeId.of(3));
        });
    }

    @Test
    void shouldTakeBackWhatASickKeeperHoldsForAClient() {
        check(() -> {
            cluster.keepOn(1, 2, 3).start().awaitOneRing().runFor(SETTLED);
            final TotemicClient ofSick = cluster.client(3).totemic();
            final TotemicClient other = cluster.client(1).totemic();
            final Locks.Held first = (Locks.Held) cluster.await(ofSick.acquire("a", Mode.EXCLUSIVE, null), LIMIT);
            final List<Job<String>> delivered = new ArrayList<>();
            ofSick.queue("mails", String.class).consumeAsync(1, job -> {
                delivered.add(job);
                return new CompletableFuture<>();
            });
            cluster.await(other.queue("mails", String.class).put("first"), LIMIT);
            cluster.runUntil(() -> delivered.size() == 1, LIMIT);
            other.queue("mails", String.class).consume(1, delivered::add);
            final var next = other.acquire("a", Mode.EXCLUSIVE, null).toCompletableFuture();

            // The client knows no other keeper, and keeps all until its session has run out.
            cluster.runFor(SETTLED).blockReplicas(3).runUntil(() -> !first.isHeld(), Limits.SESSION_TIMEOUT);
            assertThat(next).isNotDone();
            cluster.runUntil(() -> delivered.size() == 2, FOUND_WITHIN.plus(Limits.SESSION_TIMEOUT));

            final Locks.Held second = (Locks.Held) cluster.await(next, passedOnWithin());
            assertThat(second.token()).isGreaterThan(first.token());
            expectNamed(3);
        });
    }

    @Test
    void shouldServeAClientElsewhereWhoseKeeperIsSick() {
        check(() -> {
            cluster.keepOn(1, 2, 3).start().awaitOneRing().runFor(SETTLED);
            final SimulatedClient client = cluster.client(1, 2, 3);
            ((Locks.Held) cluster.await(client.totemic().acquire("a", Mode.EXCLUSIVE, null), LIMIT)).close();
            final NodeId sick = client.node().orElseThrow();

            cluster.runFor(SETTLED).blockReplicas(sick.value());

            assertThat(cluster.await(client.totemic().acquire("b", Mode.EXCLUSIVE, null), LIMIT))
                    .isInstanceOf(Locks.Held.class);
            assertThat(client.node().orElseThrow()).isNotEqualTo(sick);
        });
    }

    /** Seed 617764132284 of the application: each ring began the takeover delay anew. */
    @Test
    void shouldTakeBackTheLockOfABlockedHolderWhileTheRingChangesEverySecond() {
        check(() -> {
            final ServicePerNode<Locks> locks = startWithLocks();
            cluster.await(acquire(locks.on(3)), LIMIT);
            final CompletableFuture<Locks.Held> next = acquire(locks.on(2));
            final RingId first = cluster.view(1).ringId();

            cluster.blockReplicas(3).runFor(FOUND_WITHIN);
            cluster.every(Duration.ofSeconds(1), () -> {
                final RingId ring = cluster.view(1).ringId();
                NodeServices.of(cluster.totemic(1)).renewRing(ring, ring.seq() + 1);
            });

            cluster.await(next, passedOnWithin());
            assertThat(cluster.view(1).ringId()).isNotEqualTo(first);
        });
    }
}
