/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.ByteGroup;
import io.totemic.protocol.TokenHint;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import io.totemic.replicated.ReplicaSignal.Sent;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.core.Entry;
import io.totemic.replicated.core.ReplicaMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** A replica's use of its group: its messages, and the acknowledgement of events. */
final class GroupLine<S, C, R> {

    /** Each acknowledgement wakes the ring loop. */
    private static final int CONSUMED_AT_ONCE = 16;

    private final ByteGroup group;
    private final Usage usage;
    private final Watchdog watchdog;
    private final int windowBytes;
    private final ActorRef<SentInOrder> sendResults;
    private long consumedBytes;
    private int consumedEvents;

    GroupLine(
            final ActorContext<Command<S, C, R>> context,
            final ByteGroup group,
            final Watchdog watchdog,
            final Usage usage,
            final int windowBytes) {

        this.group = group;
        this.watchdog = watchdog;
        this.usage = usage;
        this.windowBytes = windowBytes;
        sendResults = context.messageAdapter(
                SentInOrder.class,
                sent -> new Sent<>(sent.refusal() == null ? SendResult.Accepted.INSTANCE : sent.refusal()));
    }

    void multicast(final ReplicaMessage message, final boolean isDurable) {
        final boolean isAnsweredAtDelivery = message instanceof ReplicaMessage.Requests requests
                && (!isDurable || requests.entries().stream().allMatch(Entry::isRead));
        // A future would be completed by a third thread.
        group.port()
                .multicastInOrder(
                        List.of(message.encode()),
                        SendOptions.of(message.guarantee()),
                        usage == Usage.CALLS && isAnsweredAtDelivery ? TokenHint.SENDER_CONTINUES : TokenHint.NONE,
                        sendResults);
    }

    void onConsumed(final MemberEvent event) {
        consumedEvents++;
        consumedBytes += ByteGroup.windowBytesOf(event);
    }

    /** Makes room in the window, if enough was consumed. */
    void acknowledge() {
        if (consumedEvents >= CONSUMED_AT_ONCE || consumedBytes > windowBytes / CONSUMED_AT_ONCE) {
            watchdog.onAcknowledged(consumedBytes);
            group.consumed(consumedBytes);
            consumedBytes = 0;
            consumedEvents = 0;
        }
    }
}
