/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A replica of a {@link StateMachine} that repeats commands on behalf of its clients: each command is executed once,
 * whatever happens to the ring and to other nodes meanwhile.
 *
 * <p>It receives the same messages as {@link ReplicatedStateMachine} and gives the same answers; all nodes must spawn
 * the same one of the two. A command that {@link ReplicatedStateMachine} would answer with {@code TryAgain},
 * {@code NotQuorate} or {@code Unknown} is sent again, under a number by which all replicas recognise it. A client
 * receives such an answer only when the time limit has expired: the last reason, or {@code Unknown} if the command may
 * have been executed, or may still be.
 *
 * <p>The answer to a command that was repeated has the place of the repetition if the command had been executed before.
 * If the exact place matters, include it in the result.
 *
 * <p>Commands are executed in the order in which they reach this actor, also if they are repeated. While 32 768 are
 * pending, further ones are answered with {@code TryAgain}.
 */
public final class ExactlyOnce {

    /** Longer than a rolling restart or a healing partition interrupts a cluster with the default settings. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private ExactlyOnce() {}

    /**
     * The replica of a node, which repeats commands for up to 30 s.
     *
     * @param group name of the group of all replicas, which nothing else may join
     * @param results encodes the results for clients, which must not be null
     */
    public static <S, C, R> Behavior<Command<S, C, R>> create(
            final TotemicNode node,
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final PayloadCodec<R> results) {
        return create(node, group, machine, settings, results, PATIENCE);
    }

    /** Like the other method, with {@code patience} as the time limit for repeating a command. */
    public static <S, C, R> Behavior<Command<S, C, R>> create(
            final TotemicNode node,
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final PayloadCodec<R> results,
            final Duration patience) {
        final String inCluster = node.services().resolve(UnaryOperator.identity(), group);
        return ReplicaEngine.of(node)
                .repeating(node, ReplicatedType.of(inCluster, machine, settings, results, patience));
    }
}
