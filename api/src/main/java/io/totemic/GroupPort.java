/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Dispatch;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/**
 * The way from a member of a group to the group service of its node. Methods without a comment are described in
 * {@link ByteGroup}; the others are for services and for the server of C programs.
 */
@InternalApi
public interface GroupPort {

    GroupMember self();

    /** Waits for capacity behind the earlier calls of this kind, unless too much waits on this node. */
    CompletionStage<SendResult> multicast(byte[] payload, SendOptions options);

    CompletionStage<SendResult> offer(byte[] payload, SendOptions options);

    /** A member whose messages are not ordinary must watch gaps. */
    void multicastInOrder(List<byte[]> payloads, SendOptions options, Dispatch dispatch, Consumer<SentInOrder> onSent);

    void consumed(long bytes);

    CompletionStage<Done> whenOpen();

    CompletionStage<Done> leave();

    /**
     * Calls the client after the listener has been sent all that this node has received so far; with nothing if the
     * ring changes or the listener's window is full. The client runs on the ring loop, and must only pass that on.
     */
    void fence(Consumer<Optional<ReadFence>> client);

    /** Sends agreed messages that wait for capacity instead of being refused. The sender bounds what waits. */
    void multicastOnCredit(List<byte[]> payloads, Runnable receipt);

    /** Sends the next part of a long message that the member does not have in one piece. */
    CompletionStage<SendResult> multicastPart(Payload part);

    /** Gives up the message whose parts are being sent. */
    void abandonParts();

    /** Says how far the member is behind with events that it has acknowledged but still keeps. */
    void lagging(Lag lag);
}
