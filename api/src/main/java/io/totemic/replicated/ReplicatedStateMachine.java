/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A replica of a {@link StateMachine}. Spawn one on each node, with the same group name.
 *
 * <p>Guarantees, as long as no more than a minority of the replicas is without the state at a time:
 *
 * <ul>
 *   <li>Commands are executed in the same order at all replicas, and each at most once. A command that was answered
 *       with {@link Done} is part of every state that any replica serves from then on, across all partitions.
 *   <li>Commands and ordered reads are linearizable: each takes effect at one moment between its call and its answer.
 *   <li>Only one side of a partition executes commands, and only with quorum. The other side takes over its state when
 *       the partition heals.
 *   <li>A replica that starts or returns receives the state. The others continue meanwhile if a majority has it.
 *       No command is executed while fewer than that are present.
 * </ul>
 *
 * <p>Even in memory, the state survives the crash of any minority, and a restart of all nodes one
 * after the other: a node that leaves waits until others have the state. If an absent replica may have a more recent
 * state, the others refuse commands ({@link Role#FORGOTTEN}) until all replicas are present. If the whole state is
 * lost, an operator must allow a new start with {@link io.totemic.Replicas#forceRecovery}, or in advance with {@code
 * totemic.replicas.new-life}. At the very first start nothing is executed until all replicas have been present once.
 *
 * <p>Unless the settings are {@code ofInMemory}, a command is answered when it is on the disks of more than half of the
 * replicas. The guarantees then also hold if all nodes fail at once, and a minority of them loses its files.
 *
 * <p>Without a quorum provider, in a cluster of more than one node, every command is answered with {@link Refused}.
 *
 * <p>A command takes one or two rotations of the token, because all nodes of the ring must have received it before it
 * is answered.
 *
 * <p>The replica leaves its group when its actor stops. Like all messages of actors, its commands can be sent by any
 * thread.
 */
public final class ReplicatedStateMachine {

    private ReplicatedStateMachine() {}

    /** The messages of a replica. */
    public sealed interface Command<S, C, R> permits Execute, ReadOrdered, ReadLocal, Subscribe, Internal {}

    /** The messages that the actor receives from its own parts and from its node. */
    @InternalApi
    public non-sealed interface Internal<S, C, R> extends Command<S, C, R> {}

    /** Executes a command. Any {@link Answer} can be the reply; {@link Done} contains the result. */
    public record Execute<S, C, R>(C command, ActorRef<Answer<R>> replyTo) implements Command<S, C, R> {
        public Execute {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Reads the state as it is after all commands that were executed at any replica before this request. Answered with
     * {@link Done}, {@link TryAgain}, {@link NotQuorate} or {@link Refused}. As expensive as a command.
     */
    public record ReadOrdered<S, C, R>(ActorRef<Answer<S>> replyTo) implements Command<S, C, R> {}

    /**
     * Answers at once with the state of this replica, which may lag behind the others, and does on a node that was cut
     * off.
     */
    public record ReadLocal<S, C, R>(ActorRef<View<S>> replyTo) implements Command<S, C, R> {}

    /**
     * Sends the view of this replica to the subscriber, and again whenever its state or role has changed, until the
     * subscriber stops. Changes that come together are reported as one, and so are those for which a subscriber
     * is too slow: at most 32 views wait in its mailbox.
     */
    public record Subscribe<S, C, R>(ActorRef<View<S>> subscriber) implements Command<S, C, R> {}

    /**
     * The answer to a command or an ordered read.
     *
     * @param <T> type of the result
     */
    public sealed interface Answer<T> {}

    /**
     * The command was executed, and will not be lost.
     *
     * @param result the result of the state machine; for a read, the state
     * @param place the place in the order, which can serve as a fencing token
     */
    public record Done<T>(T result, Place place) implements Answer<T> {}

    /**
     * The command was not executed and will not be. Either too many commands are waiting at this replica, or its role
     * is {@link Role#FORGOTTEN}; a read also fails if the ring changes while it is in flight.
     *
     * @param reason explanation for people; two of these answers are equal whatever their reasons are
     */
    public record TryAgain<T>(String reason) implements Answer<T> {

        /** Without a reason. */
        public TryAgain() {
            this("");
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof TryAgain;
        }

        @Override
        public int hashCode() {
            return TryAgain.class.hashCode();
        }
    }

    /**
     * The configuration changed while the command was in flight. Either no replica has executed it, or all replicas of
     * the part that continues have. The next state that this replica serves tells which. {@link ExactlyOnce} repeats
     * such commands so that they are executed once. Also the answer if the replica fails or ends meanwhile.
     *
     * @param reason explanation for people, such as what the state machine has thrown; two of these answers are equal
     *     whatever their reasons are
     */
    public record Unknown<T>(String reason) implements Answer<T> {
        /** Because of a change of the ring. */
        public Unknown() {
            this("the ring changed while the operation was in progress");
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Unknown;
        }

        @Override
        public int hashCode() {
            return Unknown.class.hashCode();
        }
    }

    /** The command was not executed and will not be: there is no quorum on this node. */
    public record NotQuorate<T>() implements Answer<T> {}

    /**
     * The command was not executed and never will be: it cannot be encoded, it is too long, the cluster has no
     * quorum provider, or the node has ended.
     */
    public record Refused<T>(String reason) implements Answer<T> {}

    /**
     * What a replica has.
     *
     * @param state the state after all commands that were applied at this replica; until then the initial state
     * @param place the place of the last of these commands
     * @param role what the replica can do; the state is in force only while this is {@link Role#SERVING}
     * @param ring the last ring that the replica was notified of; null before the first
     * @param self the replica as a member of its group; null if it could not join
     */
    public record View<S>(S state, Place place, Role role, RingId ring, GroupMember self) {
        /** Whether the state is in force. */
        public boolean isServing() {
            return role == Role.SERVING;
        }
    }

    /**
     * The replica of a node.
     *
     * @param group name of the group of all replicas, which nothing else may join
     */
    public static <S, C, R> Behavior<Command<S, C, R>> create(
            final TotemicNode node,
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings) {
        return ReplicaEngine.of(node)
                .plain(node, node.services().resolve(UnaryOperator.identity(), group), machine, settings);
    }
}
