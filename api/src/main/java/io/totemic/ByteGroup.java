/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.async.CalledWrites;
import io.totemic.async.FailedWrites;
import io.totemic.protocol.Dispatch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.NotSentException;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import io.totemic.protocol.group.Window;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A membership in a group whose messages are bytes. Most applications use {@link Group}, which adds typed messages to
 * it.
 *
 * <p>Safe from any thread; no future is completed on the ring loop.
 */
public final class ByteGroup {

    private final String name;
    private final GroupPort port;
    private final CalledWrites called = new CalledWrites();
    private final FailedWrites failures;

    @InternalApi
    public ByteGroup(final String name, final GroupPort port, final CalledWrites ofNode) {
        this.name = name;
        this.port = port;
        failures = new FailedWrites("group", name, called, ofNode);
    }

    /** Name of the group. */
    public String name() {
        return name;
    }

    /** This member. */
    public GroupMember self() {
        return port.self();
    }

    /** Sends a message with the agreed guarantee; see {@link #multicast(byte[], SendOptions)}. */
    public CompletionStage<SendResult> multicast(final byte[] payload) {
        return multicast(payload, SendOptions.AGREED);
    }

    /**
     * Sends a message to all members of the group, this one included. All members receive all messages in the same
     * order, and those of one member in the order of its calls. A message waits if the node has no capacity for it.
     *
     * <p>Fails with {@link NotSentException} if the message was not sent, as when 32 MiB wait on this node already.
     *
     * @param payload at most 64 MiB. It must not be modified afterwards, because members on this node may receive the
     *     array itself. A message above 1 MiB is sent in fragments; until it has been delivered to this member, its
     *     later messages wait
     */
    public CompletionStage<SendResult> multicast(final byte[] payload, final SendOptions options) {
        return watched(port.multicast(payload, options).thenApply(ByteGroup::accepted));
    }

    private static SendResult accepted(final SendResult result) {
        if (result instanceof SendResult.TryAgain) {
            throw new NotSentException(
                    "too many messages wait on this node: wait for earlier ones, or use GroupStreams.sink", result);
        }
        return result.orThrow();
    }

    CompletionStage<SendResult> watched(final CompletionStage<SendResult> multicast) {
        return failures.watch(multicast);
    }

    /** Offers a message with the agreed guarantee; see {@link #offer(byte[], SendOptions)}. */
    public CompletionStage<SendResult> offer(final byte[] payload) {
        return offer(payload, SendOptions.AGREED);
    }

    /**
     * Like {@link #multicast(byte[], SendOptions)}, but does not wait for capacity. <b>The future also completes
     * normally if the message was not sent</b>, so look at its result.
     */
    public CompletionStage<SendResult> offer(final byte[] payload, final SendOptions options) {
        return port.offer(payload, options);
    }

    /**
     * Sends several messages in order: if one is refused, none of those after it is accepted. A caller that sends many
     * messages can thus keep their order without waiting for the result of each.
     *
     * @param payloads as for {@link #multicast(byte[])}; the list must not be modified afterwards either
     * @param options must not await delivery
     * @param replyTo receives the number of accepted messages, once
     */
    public void multicastInOrder(
            final List<byte[]> payloads, final SendOptions options, final ActorRef<SentInOrder> replyTo) {
        port.multicastInOrder(payloads, options, Dispatch.ORDINARY, Objects.requireNonNull(replyTo, "replyTo")::tell);
    }

    /** Acknowledges that the listener has processed {@code event}. Required only if the member joined with a window. */
    public void consumed(final MemberEvent event) {
        consumed(windowBytesOf(event));
    }

    /** Acknowledges several processed events by the sum of their {@link #windowBytesOf(MemberEvent)}. */
    public void consumed(final long bytes) {
        port.consumed(bytes);
    }

    /**
     * The size of an event in the window of a listener: its payload and a fixed overhead, or 0 if the event is not part
     * of the order.
     */
    public static long windowBytesOf(final MemberEvent event) {
        return event instanceof MemberEvent.FlowControl ? 0 : Window.bytesOf(event);
    }

    /**
     * Completes when a message that was refused with {@code TryAgain} would be accepted, at once if it would be
     * accepted now. Other senders may use up the capacity first.
     */
    public CompletionStage<Done> whenOpen() {
        return port.whenOpen();
    }

    /** Leaves the group after the earlier multicasts. Completes when the leave has been delivered on this node. */
    public CompletionStage<Done> leave() {
        return called.end().thenCompose(sent -> port.leave());
    }

    @InternalApi
    public GroupPort port() {
        return port;
    }
}
