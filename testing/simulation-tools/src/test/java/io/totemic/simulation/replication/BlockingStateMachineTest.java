/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.ReplicaActors;
import io.totemic.simulation.junit.LocalCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real nodes, on one of which a state machine blocks its thread. */
@Tag("full")
final class BlockingStateMachineTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @RegisterExtension
    private final LocalCluster cluster =
            LocalCluster.ofNodes(3).withConfig(ConfigFactory.parseString("totemic.replicas.hand-over = 1s"));

    private final Semaphore mayContinue = new Semaphore(0);

    private ActorRef<Command<Long, Long, Long>> open(final int id) {
        final TotemicNode node = cluster.node(id).totemic();
        final StateMachine<Long, Long, Long> sum = new StateMachine<>() {
            @Override
            public Long initialState() {
                return 0L;
            }

            @Override
            public Applied<Long, Long> apply(
                    final Long state, final Long amount, final GroupMember sender, final Place place) {
                if (id == 3 && amount == 100) {
                    mayContinue.acquireUninterruptibly();
                }
                return new Applied<>(state + amount, state + amount);
            }
        };
        return node.services()
                .spawn(
                        ReplicatedStateMachine.create(
                                node,
                                "sum",
                                sum,
                                ReplicationSettings.ofInMemory(node.codecOf(Long.class), node.codecOf(Long.class))),
                        "sum");
    }

    private static Answer<Long> add(final ActorRef<Command<Long, Long, Long>> replica, final long amount) {
        final CompletableFuture<Answer<Long>> answer = new CompletableFuture<>();
        replica.tell(ReplicaActors.execute(amount, answer::complete));
        return answer.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private boolean allName(final SickNode... sick) {
        return cluster.nodes().stream()
                .allMatch(node ->
                        NodeServices.of(node.totemic()).registry().sickNodes().equals(List.of(sick)));
    }

    @Test
    void shouldContinueWithoutItAndTakeItBack() throws InterruptedException {
        final List<ActorRef<Command<Long, Long, Long>>> replicas = List.of(open(1), open(2), open(3));
        await("all serve", () -> replicas.stream().allMatch(replica -> add(replica, 0) instanceof Done<Long>));
        try {
            assertThat(add(replicas.get(0), 100)).isInstanceOf(Done.class);
            cluster.stop(2).start(2);
            final ActorRef<Command<Long, Long, Long>> second = open(2);

            await("node 2 serves", () -> add(second, 0) instanceof Done<Long>);
            await("all name node 3", () -> allName(new SickNode(NodeId.of(3), Symptom.REPLICA_DOES_NOT_REPORT)));
            assertThat(add(second, 1)).isInstanceOf(Done.class);
        } finally {
            mayContinue.release();
        }

        await("node 3 serves", () -> add(replicas.get(2), 0) instanceof Done<Long> done && done.result() == 101);
        await("nobody is named", this::allName);
    }

    private static void await(final String what, final BooleanSupplier condition) {
        within(LIMIT).alias(what).until(condition::getAsBoolean);
    }
}
