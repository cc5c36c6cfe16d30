/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.membership.MembershipActor;
import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.totem.core.Distances;
import io.totemic.totem.core.ForwardProgress;
import io.totemic.totem.core.OldFrame;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.TokenArrival;
import io.totemic.totem.core.TotemSettings;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Messages that the token holder accepts besides {@code SealRing}. */
public sealed interface HolderCommand extends ProtocolMessage {

    /** First message: the actors that the holder sends to; credit is returned to {@code cpg}. */
    record Wire(
            ActorRef<MembershipActor.Command> membership,
            ActorRef<TrackerCommand> tracker,
            ActorRef<SequencerCommand> sequencer,
            ActorRef<ServiceEvent> cpg)
            implements HolderCommand {}

    /** From the tracker: a token, after the tracker's half of the visit. */
    record TokenArrived(TokenArrival arrival) implements HolderCommand {}

    /** From the tracker: forwards of this node were numbered or confirmed. */
    record Progressed(ForwardProgress progress) implements HolderCommand {}

    /** From the tracker: the node has entered GATHER. */
    record SuspendPassed() implements HolderCommand {}

    /** From the tracker: the node has entered RECOVERY, and these old frames are to be sent. */
    record RecoverPassed(RecoveryPlan plan, List<OldFrame> encapsulated) implements HolderCommand {}

    /** From the tracker: create the token. */
    record StartTokenPassed(RingId ringId) implements HolderCommand {}

    /** From the tracker: the ring is installed. */
    record InstallPassed(RecoveryPlan plan) implements HolderCommand {}

    /** From a service that has the credit for them, or from the sync barrier: send these messages, in this order. */
    record Submit(List<OutgoingMessage> messages) implements HolderCommand {

        /** One message. */
        public Submit(final OutgoingMessage message) {
            this(List.of(message));
        }
    }

    /** From a service: start or stop throttling the ring, so that no other node sends new messages. */
    record Throttle(boolean isThrottled) implements HolderCommand {}

    /** From the sync barrier: application messages may be sent. */
    record Synchronised(RingId ringId) implements HolderCommand {}

    /** A token hold cancel has arrived. */
    record HoldCancelReceived(TokenHoldCancel message) implements HolderCommand {}

    /** The configuration was reloaded. */
    record SettingsChanged(TotemSettings settings) implements HolderCommand {}

    /** A deadline is due. */
    record DeadlinesDue(long atNs) implements HolderCommand {}

    /** Answer with the number of tokens accepted. */
    record GetAcceptedTokens(ActorRef<Long> replyTo) implements HolderCommand {}

    /** From the tracker: which members are far away. */
    record Measured(Distances distances) implements HolderCommand {}
}
