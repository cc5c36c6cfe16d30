/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.cpg.Cpg;
import io.totemic.cpg.SendLine;
import io.totemic.cpg.core.Lag;
import io.totemic.protocol.Dispatch;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.group.GroupMember;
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

/** What services and the server for C programs can do as members of a group, beside what applications can. */
@InternalApi
public record GroupPort(GroupMember self, SendLine sends, Futures futures) {

    /** Makes futures that do not outlast their node. */
    public interface Futures {
        /** A future that fails if the node ends before it is completed. */
        <T> CompletableFuture<T> failingAtEnd();

        /** A future that the end of the node completes too. */
        CompletableFuture<Done> doneAtEnd();
    }

    /** See {@link Cpg.MulticastInOrder}. A member whose messages are not ordinary must watch gaps. */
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

    /**
     * Calls the client after the listener has been sent all that this node has received so far; with nothing if the
     * ring changes or the listener's window is full. The client runs on the ring loop, and must only pass that on.
     */
    public void fence(final Consumer<Optional<ReadFence>> client) {
        sends.cpg().tell(new Cpg.Fence(self, client));
    }

    /** See {@link Cpg.MulticastOnCredit}. */
    public void multicastOnCredit(final List<byte[]> payloads, final Runnable receipt) {
        sends.send(new Cpg.MulticastOnCredit(self, payloads, receipt));
    }

    /** See {@link Cpg.MulticastPart}. */
    public CompletionStage<SendResult> multicastPart(final Payload part) {
        final CompletableFuture<SendResult> result = futures.failingAtEnd();
        sends.cpg().tell(new Cpg.MulticastPart(self, part, result));
        return result;
    }

    /** See {@link Cpg.AbandonParts}. */
    public void abandonParts() {
        sends.cpg().tell(new Cpg.AbandonParts(self));
    }

    /** Says how far the member is behind with events that it has acknowledged but still keeps. */
    public void lagging(final Lag lag) {
        sends.cpg().tell(new Cpg.Lagging(self, lag));
    }
}
