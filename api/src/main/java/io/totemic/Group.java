/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.NotSentException;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * A membership in a group, through which the member sends messages and leaves.
 *
 * <pre>{@code
 * totemic.join("orders", Order.class, listener)
 *     .thenCompose(group -> group.multicast(new Order(4711), SendOptions.SAFE.demandingQuorum().awaitingDelivery()))
 *     .thenAccept(result -> ...);
 * }</pre>
 *
 * <p>Safe from any thread. Messages are serialised by the calling thread; no future is completed on the ring loop.
 *
 * @param <T> type of the messages
 */
public final class Group<T> {

    private final ByteGroup bytes;
    private final PayloadCodec<T> codec;

    private Group(final ByteGroup bytes, final PayloadCodec<T> codec) {
        this.bytes = bytes;
        this.codec = codec;
    }

    /** Name of the group. */
    public String name() {
        return bytes.name();
    }

    /** This member. */
    public GroupMember self() {
        return bytes.self();
    }

    /** Sends a message with the agreed guarantee; see {@link #multicast(Object, SendOptions)}. */
    public CompletionStage<SendResult> multicast(final T message) {
        return multicast(message, SendOptions.AGREED);
    }

    /**
     * Sends a message to all members of the group, this one included. All members receive all messages in the same
     * order, and those of one member in the order of its calls. A message waits if the node has no capacity for it.
     *
     * <p>Fails with {@link NotSentException} if the message was not sent, as when 32 MiB wait on this node already.
     * Fails with {@link UnsendableMessageException} if the message cannot be serialised, or contains an
     * {@code ActorRef}, which would refer to another actor, or to none, on another node.
     *
     * @param message at most 64 MiB when serialised. A message above 1 MiB is sent in fragments; until it has been
     *     delivered to this member, its later messages wait
     * @param options the guarantee, whether quorum is required, and whether the future completes on acceptance or on
     *     delivery
     */
    public CompletionStage<SendResult> multicast(final T message, final SendOptions options) {
        try {
            return bytes.multicast(codec.encode(message), options);
        } catch (final UnsendableMessageException e) {
            return bytes.watched(CompletableFuture.failedFuture(e));
        }
    }

    /** Offers a message with the agreed guarantee; see {@link #offer(Object, SendOptions)}. */
    public CompletionStage<SendResult> offer(final T message) {
        return offer(message, SendOptions.AGREED);
    }

    /**
     * Like {@link #multicast(Object, SendOptions)}, but does not wait for capacity. <b>The future also completes
     * normally if the message was not sent</b>, so look at its result.
     */
    public CompletionStage<SendResult> offer(final T message, final SendOptions options) {
        try {
            return bytes.offer(codec.encode(message), options);
        } catch (final UnsendableMessageException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A membership whose messages are encoded with {@code codec}. */
    public static <T> Group<T> of(final ByteGroup bytes, final PayloadCodec<T> codec) {
        return new Group<>(bytes, codec);
    }

    /**
     * Completes when a message that was refused with {@code TryAgain} would be accepted, at once if it would be
     * accepted now. Other senders may use up the capacity first.
     */
    public CompletionStage<Done> whenOpen() {
        return bytes.whenOpen();
    }

    /**
     * Leaves the group after the earlier multicasts. Completes when the leave has been delivered on this node, which is
     * the last event that the listener receives.
     */
    public CompletionStage<Done> leave() {
        return bytes.leave();
    }
}
