/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.GroupPort;
import io.totemic.calls.NodeFutures;
import io.totemic.cpg.Cpg;
import io.totemic.cpg.SendLine;
import io.totemic.protocol.Dispatch;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/** Turns the calls of one member into the commands of {@link Cpg}. */
record CpgPort(GroupMember self, SendLine sends, NodeFutures futures) implements GroupPort {

    @Override
    public CompletionStage<SendResult> multicast(final byte[] payload, final SendOptions options) {
        final Cpg.Multicast multicast = commandOf(payload, options);
        sends.send(new Cpg.MulticastWhenOpen(multicast, futures::failAtEnd));
        return multicast.result();
    }

    @Override
    public CompletionStage<SendResult> offer(final byte[] payload, final SendOptions options) {
        final Cpg.Multicast multicast = commandOf(payload, options);
        sends.send(multicast);
        return multicast.result();
    }

    private Cpg.Multicast commandOf(final byte[] payload, final SendOptions options) {
        Objects.requireNonNull(payload, "payload");
        // Any other multicast is answered when it is taken from the line, or when that is closed.
        final CompletableFuture<SendResult> result =
                options.isDeliveryAwaited() ? futures.failingAtEnd() : new CompletableFuture<>();
        return new Cpg.Multicast(self, options, payload, result);
    }

    @Override
    public void multicastInOrder(
            final List<byte[]> payloads,
            final SendOptions options,
            final Dispatch dispatch,
            final Consumer<SentInOrder> onSent) {
        if (options.isDeliveryAwaited()) {
            throw new IllegalArgumentException("the delivery of messages that are sent in order cannot be awaited");
        }
        payloads.forEach(payload -> Objects.requireNonNull(payload, "payload"));
        sends.send(new Cpg.MulticastInOrder(self, options, dispatch, payloads, onSent));
    }

    @Override
    public void consumed(final long bytes) {
        sends.cpg().tell(new Cpg.Consumed(self, bytes));
    }

    @Override
    public CompletionStage<Done> whenOpen() {
        final CompletableFuture<Done> open = futures.doneAtEnd();
        sends.cpg().tell(new Cpg.AwaitCapacity(self, open));
        return open;
    }

    @Override
    public CompletionStage<Done> leave() {
        final CompletableFuture<Done> left = futures.doneAtEnd();
        sends.cpg().tell(new Cpg.Leave(self, left));
        return left;
    }

    @Override
    public void fence(final Consumer<Optional<ReadFence>> client) {
        sends.cpg().tell(new Cpg.Fence(self, client));
    }

    @Override
    public void multicastOnCredit(final List<byte[]> payloads, final Runnable receipt) {
        sends.send(new Cpg.MulticastOnCredit(self, payloads, receipt));
    }

    @Override
    public CompletionStage<SendResult> multicastPart(final Payload part) {
        final CompletableFuture<SendResult> result = futures.failingAtEnd();
        sends.cpg().tell(new Cpg.MulticastPart(self, part, result));
        return result;
    }

    @Override
    public void abandonParts() {
        sends.cpg().tell(new Cpg.AbandonParts(self));
    }

    @Override
    public void lagging(final Lag lag) {
        sends.cpg().tell(new Cpg.Lagging(self, lag));
    }
}
