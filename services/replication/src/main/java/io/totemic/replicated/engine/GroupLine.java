/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.ByteGroup;
import io.totemic.protocol.Dispatch;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendOptions;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.Usage;
import io.totemic.replicated.engine.ReplicaSignal.Sent;
import io.totemic.replicated.engine.core.Confirmation;
import io.totemic.replicated.engine.core.Entry;
import io.totemic.replicated.engine.core.ReplicaMessage;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** A replica's use of its group: its messages, and the acknowledgement of events. */
final class GroupLine<S, C, R> {

    /** Each acknowledgement wakes the ring loop. */
    private static final int CONSUMED_AT_ONCE = 16;

    @MixedWith(Level.V0_6)
    private static final Dispatch REPORT = new Dispatch(Dispatch.Purpose.REPORT, 0);

    final Acceptance acceptance;

    private final ByteGroup group;
    private final Usage usage;
    private final Watchdog watchdog;
    private final int windowBytes;
    private long consumedBytes;
    private int consumedEvents;
    private boolean isUrged;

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
        final ActorRef<Command<S, C, R>> self = context.getSelf();
        acceptance = new Acceptance(result -> self.tell(new Sent<>(result)));
    }

    /** Other nodes wait for the next requests. */
    void urge() {
        isUrged = true;
    }

    void multicast(final ReplicaMessage message, final Confirmation confirmation) {
        if (!(message instanceof ReplicaMessage.Requests requests)) {
            send(message, message.guarantee(), message instanceof ReplicaMessage.Stored ? REPORT : Dispatch.ORDINARY);
            return;
        }
        final boolean isByDisks = confirmation.isByDisks();
        final boolean awaitsDisks = isByDisks && !requests.entries().stream().allMatch(Entry::isRead);
        // No disk reports a read, so only acknowledgements show that a majority is still on this ring.
        final boolean isAgreed = isByDisks && requests.entries().stream().noneMatch(Entry::isRead);
        final boolean isUrgent = isUrged || awaitsDisks || usage == Usage.GENERAL || usage == Usage.LEASED_READS;
        isUrged = false;
        final int mayLack = isByDisks || usage == Usage.MAJORITY_CALLS ? confirmation.mayLack() : 0;
        send(
                message,
                isAgreed ? Guarantee.AGREED : message.guarantee(),
                new Dispatch(isUrgent ? Dispatch.Purpose.URGENT_CALL : Dispatch.Purpose.CALL, mayLack));
    }

    private void send(final ReplicaMessage message, final Guarantee guarantee, final Dispatch dispatch) {
        acceptance.onHandedOver();
        group.port()
                .multicastInOrder(List.of(message.encode()), SendOptions.of(guarantee), dispatch, acceptance::onSent);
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
