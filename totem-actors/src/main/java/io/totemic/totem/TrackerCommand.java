/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.membership.MembershipActor;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.RingId;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.totem.core.TotemSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Messages that the retransmit tracker accepts besides {@code RingControl}. */
public sealed interface TrackerCommand extends ProtocolMessage {

    /** First message: the actors that the tracker sends to. */
    record Wire(
            ActorRef<MembershipActor.Command> membership,
            ActorRef<HolderCommand> holder,
            ActorRef<BarrierCommand> barrier)
            implements TrackerCommand {}

    /** Frames from the network, in order of arrival. */
    record FramesReceived(List<RegularMessage> frames) implements TrackerCommand {}

    /** A piece of a frame from the network. */
    record PieceReceived(Piece piece) implements TrackerCommand {}

    /** A token from the network, or one handed back by the link. */
    record TokenReceived(OrfToken token) implements TrackerCommand {}

    /** From the holder: frames that it has numbered and sent. */
    record Originated(RingId ringId, List<RegularMessage> frames) implements TrackerCommand {}

    /** From the sequencer: frames that it has numbered, and that are still to be sent. */
    record Numbered(List<RegularMessage> frames) implements TrackerCommand {}

    /** From the tracker's own alarm: the next paced repairs are to be sent. */
    record RepairsDue() implements TrackerCommand {}

    /** From the sequencer, to be counted. */
    record ForwardDropped() implements TrackerCommand {}

    /** A receipt from the network. */
    record ReceiptReceived(Receipt receipt) implements TrackerCommand {}

    /** A receipt of a disk from the network. */
    record DiskReceiptReceived(DiskReceipt receipt) implements TrackerCommand {}

    /** From the disk of this node: marks wait in the {@link DiskMarks}. */
    record DiskAdvanced() implements TrackerCommand {}

    /** From the tracker's own alarm: receipts of the disk are to be sent or repeated. */
    record DiskReceiptsDue() implements TrackerCommand {}

    /** From the holder, before the seal: forwards that it has not seen numbered. */
    record OpenForwards(List<Forward> forwards) implements TrackerCommand {}

    /** From the holder, after everything that it has numbered: seal the old ring and report. */
    record SealPassed(RingId attempt) implements TrackerCommand {}

    /** The configuration was reloaded. */
    record SettingsChanged(TotemSettings settings) implements TrackerCommand {}

    /**
     * Call the client on the ring loop when all that was received so far has been sent to the services; with nothing if
     * the ring ends first, or if the barrier holds something back.
     */
    record Fence(Consumer<Optional<ReadFence>> client) implements TrackerCommand {}

    /** Answer with the counters. */
    record GetStatus(ActorRef<TrackerStatus> replyTo) implements TrackerCommand {}
}
