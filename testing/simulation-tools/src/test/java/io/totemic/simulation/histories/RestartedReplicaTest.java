/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** Replicas are restarted while their nodes keep running. */
final class RestartedReplicaTest {

    private boolean hasFailed;

    /** Its old member stayed in the group, and the replicas of all nodes waited for its report for ever. */
    @SimulatedTest(nodes = 3, seeds = 6)
    @Tag("full")
    @Tag("virtual")
    void shouldServeAgain(final SimulatedCluster cluster) {
        final PerNode<Command<Long, Long, Long>> replicas = cluster.spawnOnEach("sum", node -> {
            final ReplicationSettings<Long, Long> inMemory =
                    ReplicationSettings.ofInMemory(node.codecOf(Long.class), node.codecOf(Long.class));
            return Behaviors.supervise(ReplicatedStateMachine.create(
                            node,
                            "sum",
                            new Sum(node.self().value() == 2),
                            cluster.seed() % 2 == 0 ? inMemory : inMemory.durable()))
                    .onFailure(SupervisorStrategy.restart().withLoggingEnabled(false));
        });
        cluster.start().awaitOneRing().runFor(Duration.ofSeconds(1));
        final Probe<Object> answers = cluster.probe(Object.class);

        for (int i = 0; i < 20; i++) {
            replicas.tell(1, new Execute<>(1L, answers.ref().narrow()));
            cluster.runFor(Duration.ofMillis(1));
        }
        answers.await(20, Duration.ofSeconds(5));
        cluster.runFor(Duration.ofSeconds(1));
        replicas.tell(2, new ReadOrdered<>(answers.clear().ref().narrow()));

        assertThat(hasFailed).isTrue();
        assertThat(((Done<?>) answers.await(1, Duration.ofSeconds(5)).get(0)).result())
                .isEqualTo(20L);
    }

    /** Otherwise the longer log of node 1 would replace what the other two have answered on the same ring. */
    @SimulatedTest(nodes = 3, seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldContinueOnlyOnAnotherRingWithoutAReplicaThatMayHaveStoredMore(final SimulatedCluster cluster) {
        final DurableHistory history = new DurableHistory(cluster);
        final PerNode<DurableClient.Order> clients =
                cluster.spawnOnEach("client", node -> DurableClient.create(node, history));
        final Duration second = Duration.ofSeconds(1);
        cluster.start().awaitOneRing().runFor(second);
        cluster.failDurableWrites(2).failDurableWrites(3).runFor(second);
        cluster.all().forEach(node -> clients.tell(node.value(), DurableClient.Order.STOP_REPLICA));
        cluster.runFor(second).heal();

        final RingId ring = cluster.view(2).ringId();
        clients.tell(2, DurableClient.Order.START_REPLICA).tell(3, DurableClient.Order.START_REPLICA);
        cluster.runFor(Duration.ofMillis(1))
                .runUntil(() -> cluster.totemic(2).replicas().areServing(), second.multipliedBy(2));
        assertThat(cluster.view(2).ringId()).isNotEqualTo(ring);

        clients.tell(1, DurableClient.Order.START_REPLICA);
        assertThat(cluster.runFor(second).totemic(2).replicas().areServing()).isTrue();
        assertThat(history.mistakes()).isEmpty();
    }

    private final class Sum implements StateMachine<Long, Long, Long> {
        private final boolean isFragile;

        private Sum(final boolean isFragile) {
            this.isFragile = isFragile;
        }

        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Long> apply(
                final Long sum, final Long amount, final GroupMember sender, final Place place) {
            if (isFragile && !hasFailed) {
                hasFailed = true;
                throw new IllegalStateException("planted");
            }
            return new Applied<>(sum + amount, sum + amount);
        }
    }
}
