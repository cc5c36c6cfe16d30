/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadCodec;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that are restarted one after another, as by an operator or a container scheduler. */
@Tag("full")
@Tag("virtual")
final class RollingRestartTest {

    private static final Duration A_WHILE = Duration.ofSeconds(30);

    /** Keeps the last value that it received. */
    private static final class Keep implements StateMachine<byte[], byte[], Integer> {
        @Override
        public byte[] initialState() {
            return new byte[0];
        }

        @Override
        public Applied<byte[], Integer> apply(
                final byte[] state, final byte[] command, final GroupMember sender, final Place place) {
            return new Applied<>(command, command.length);
        }
    }

    private static final PayloadCodec<byte[]> BYTES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final byte[] message) {
            return message;
        }

        @Override
        public byte[] decode(final byte[] payload) {
            return payload;
        }
    };

    @SimulatedTest(nodes = 3, seeds = 5)
    void shouldKeepWhatWasDone(final SimulatedCluster cluster) {
        final PerNode<Command<byte[], byte[], Integer>> replicas = replicas(cluster);
        cluster.start().awaitOneRing();
        final byte[] value = {1, 2, 3};
        final Probe<Answer<Integer>> done = probe(cluster);
        replicas.tell(1, new Execute<>(value, done.ref()));
        done.await(1, A_WHILE);
        assertThat(done.last()).isInstanceOf(Done.class);

        for (int node = 1; node <= 3; node++) {
            cluster.leave(node).runFor(Duration.ofSeconds(5)).start(node).awaitOneRing();
        }

        final Probe<Answer<byte[]>> read = probe(cluster);
        replicas.tell(2, new ReadOrdered<>(read.ref()));
        read.await(1, A_WHILE);
        assertThat(read.last())
                .isInstanceOfSatisfying(
                        Done.class, answer -> assertThat(answer.result()).isEqualTo(value));
    }

    @Test
    void shouldKeepWhatWasDoneWhateverItsLengthAndWhoCrashesMeanwhile() {
        Seeds.ofNodes(3)
                .count(10)
                .check(cluster -> assertThat(new RollingRestarts(cluster).run()).isEmpty());
    }

    @SuppressWarnings("unchecked") // a probe is created for a class, which has no type parameters
    private static <T> Probe<Answer<T>> probe(final SimulatedCluster cluster) {
        return cluster.probe((Class<Answer<T>>) (Class<?>) Answer.class);
    }

    private static PerNode<Command<byte[], byte[], Integer>> replicas(final SimulatedCluster cluster) {
        return cluster.spawnOnEach(
                "keeper",
                node -> ReplicatedStateMachine.create(
                        node, "keeper", new Keep(), ReplicationSettings.ofInMemory(BYTES, BYTES)));
    }
}
