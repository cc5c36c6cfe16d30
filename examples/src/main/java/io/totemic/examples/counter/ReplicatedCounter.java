/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.counter;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadLocal;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.core.NewLife;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A counter that survives the loss of any minority of its nodes. One replica runs on each node.
 *
 * <p>Only three things have to be written: the state machine, the codec of its state and commands, and the answers for
 * clients. An addition that was answered is never lost; see {@link ReplicatedStateMachine} for the conditions. Each
 * addition is counted once, although it is sent again after a change of the ring: {@link ExactlyOnce} takes care of
 * that. {@link GetValue} is answered from memory, so the answer may be out of date on a node that was cut off and has
 * not noticed yet. {@code ReadOrdered} instead of {@code ReadLocal} would always be up to date, and cost as much as an
 * addition.
 */
public final class ReplicatedCounter {

    /** How long an addition is repeated, under a number by which it is counted once. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** The group of all replicas. */
    public static final String GROUP = "counter";

    /** The messages of a replica. */
    public sealed interface Command {}

    /** Adds {@code amount} and answers with the resulting sum. */
    public record Add(long amount, ActorRef<Answer> replyTo) implements Command {}

    /** Answers with the sum that this replica knows. */
    public record GetValue(ActorRef<Answer> replyTo) implements Command {}

    /** The answers of a replica. */
    public sealed interface Answer {}

    /** The sum. */
    public record Value(long value) implements Answer {}

    /**
     * There was no quorum on this node, or too many replicas had been restarted, for as long as the counter has tried.
     * Nothing was added on any node.
     */
    public record TryAgain() implements Answer {}

    /**
     * The ring changed while the addition was in flight, and no new ring was ready before the time limit expired.
     * Either all replicas have added the amount, or none has.
     */
    public record Unknown() implements Answer {}

    /** The state is a sum, the commands are amounts to add, and the results are sums: all of them numbers. */
    private record Sum() implements StateMachine<Long, Long, Long> {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Long> apply(
                final Long sum, final Long amount, final GroupMember sender, final Place place) {
            return new Applied<>(sum + amount, sum + amount);
        }
    }

    private static final PayloadCodec<Long> NUMBERS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final Long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        @Override
        public Long decode(final byte[] payload) {
            return ByteBuffer.wrap(payload).getLong();
        }
    };

    private ReplicatedCounter() {}

    /** The replica of a node. It leaves its group when it is stopped. */
    public static Behavior<Command> create(final TotemicNode node) {
        return Behaviors.setup(context -> {
            final ActorRef<ReplicatedStateMachine.Command<Long, Long, Long>> replica = context.spawn(
                    ExactlyOnce.create(
                            node,
                            GROUP,
                            new Sum(),
                            // After all nodes of an example were stopped, the counter begins at 0 again.
                            ReplicationSettings.ofInMemory(NUMBERS, NUMBERS).withNewLife(NewLife.WHEN_COMPLETE),
                            NUMBERS,
                            PATIENCE),
                    "replica");
            context.watch(replica);
            return Behaviors.receive(Command.class)
                    .onMessage(Add.class, add -> {
                        replica.tell(new Execute<>(add.amount, answering(context, add.replyTo)));
                        return Behaviors.same();
                    })
                    .onMessage(GetValue.class, get -> {
                        replica.tell(new ReadLocal<>(context.spawnAnonymous(Behaviors.receiveMessage(view -> {
                            get.replyTo.tell(view.isServing() ? new Value(view.state()) : new TryAgain());
                            return Behaviors.stopped();
                        }))));
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /** Receives one answer of the replica and converts it to an answer for the client. */
    private static ActorRef<ReplicatedStateMachine.Answer<Long>> answering(
            final ActorContext<Command> context, final ActorRef<Answer> client) {
        return context.spawnAnonymous(Behaviors.receiveMessage(answer -> {
            if (answer instanceof Done<Long> done) {
                client.tell(new Value(done.result()));
            } else if (answer instanceof ReplicatedStateMachine.Unknown<Long>) {
                client.tell(new Unknown());
            } else {
                client.tell(new TryAgain());
            }
            return Behaviors.stopped();
        }));
    }
}
