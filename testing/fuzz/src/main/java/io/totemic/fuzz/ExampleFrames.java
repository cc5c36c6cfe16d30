/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.codec.FrameCodec;
import io.totemic.protocol.codec.RegularMessageCodec;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Pulse;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Reservation;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.TransferId;
import io.totemic.protocol.message.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.ExpandableArrayBuffer;

/** One or two frames of each kind. */
final class ExampleFrames {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId THREE = NodeId.of(3);
    private static final RingId RING = new RingId(ONE, 0x1_0000_0004L);
    private static final NodeSet MEMBERS = NodeSet.of(ONE, NodeId.of(2), THREE);

    private ExampleFrames() {}

    static List<TotemMessage> messages() {
        final RegularMessage data = new RegularMessage(THREE, 7, 5, RING, false, true, new byte[] {1, 2, 3});
        final CommitToken empty = CommitToken.create(ONE, 8, MEMBERS);
        final List<CommitToken.MemberEntry> entries = new ArrayList<>(empty.entries());
        entries.set(0, new CommitToken.MemberEntry(RING, 5, 4, true));
        return List.of(
                OrfToken.draft(ONE, RING)
                        .seq(40)
                        .tokenSeq(9)
                        .aru(38, 3)
                        .fccMessages(2)
                        .backlogMessages(6)
                        .retransmitting(true)
                        .retransmitRequests(39, 40)
                        .build(),
                data,
                new RegularMessage(ONE, 8, 6, RING, true, false, RegularMessageCodec.encapsulate(data)),
                new MergeDetect(ONE, RING),
                new MergeDetect(ONE, RING, new Hearing(MEMBERS, NodeSet.of(THREE), RING, true, null)),
                new MergeDetect(
                        ONE,
                        RING,
                        new Hearing(MEMBERS, MEMBERS, null, true, new Hearing.Offer(MEMBERS, NodeSet.of(THREE)))),
                new Join(ONE, MEMBERS, NodeSet.of(NodeId.of(2)), 12, false, Level.CURRENT, 0, Release.UNKNOWN),
                new Join(THREE, MEMBERS, NodeSet.of(THREE), 12, true, Level.CURRENT, 0, Release.UNKNOWN),
                empty,
                empty.filled(entries),
                new TokenHoldCancel(THREE, RING),
                OrfToken.draft(ONE, RING)
                        .reservation(new Reservation(3, 7, 900))
                        .vetoHops(2)
                        .build(),
                new Forward(ONE, RING, 7, 1, 5, 1, true, data.payload()),
                new Receipt(ONE, RING, 6, 5),
                new Fetch(new TransferId(THREE, ONE, 8, new DiskReceipt.Round(THREE, 7, 8), 2), 1, 3, 4, 5),
                new Segment(
                        new TransferId(ONE, THREE, 8, new DiskReceipt.Round(THREE, 7, 8), 2), 1, 3, 6, 9, new byte[2]),
                new DiskReceipt(
                        ONE, RING, 5, 6, 4, List.of(new DiskReceipt.Mark(new DiskReceipt.Round(THREE, 7, 8), 9))),
                new Pulse(ONE, 5, 6, new Pulse.Question(4, 900, 1000), Pulse.Suspects.NONE, List.of()),
                new Pulse(
                        THREE,
                        7,
                        8,
                        new Pulse.Echo(5, 6, 900, 4),
                        new Pulse.Suspects(MEMBERS, MEMBERS, NodeSet.of(ONE)),
                        List.of(9L)),
                new Beacon(
                        ONE,
                        Beacon.Channel.TOKEN,
                        2,
                        7,
                        Beacon.Request.WITNESS,
                        100,
                        12,
                        List.of(new Beacon.Receipt(THREE, 5, 1, 0)),
                        List.of(new SickNode(THREE, Symptom.LATE))),
                new Trial(
                        ONE,
                        Beacon.Channel.DATA,
                        4,
                        7,
                        1,
                        2,
                        List.of(new Trial.Note(THREE, 5, 1, true, Optional.of(Symptom.DATA_LOST))),
                        8),
                new Nodelist(
                        ONE,
                        3,
                        2,
                        List.of(new Nodelist.Entry(ONE, "10.0.0.1", "a"), new Nodelist.Entry(THREE, "10.0.0.3", "")),
                        ClusterId.NONE),
                Piece.of(data.withPayload(new byte[Piece.BYTES + 5]), 1),
                OrfToken.draft(ONE, RING)
                        .retransmitRequests(4, 6)
                        .congestion(new Congestion(2, 3, 1, new long[] {5, Piece.ALL}))
                        .build());
    }

    static List<byte[]> bytes() {
        return messages().stream().map(ExampleFrames::encode).toList();
    }

    static byte[] encode(final TotemMessage message) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final byte[] bytes = new byte[FrameCodec.encode(message, buffer, 0)];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
