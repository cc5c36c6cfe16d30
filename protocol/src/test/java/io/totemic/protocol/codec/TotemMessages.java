/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.CommitToken.MemberEntry;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Pulse;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.TransferId;
import io.totemic.protocol.message.Trial;
import java.util.Arrays;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generates arbitrary messages that our nodes could send. */
final class TotemMessages {

    private TotemMessages() {}

    static Arbitrary<TotemMessage> any() {
        return Arbitraries.oneOf(
                orfTokens(),
                regularMessages(),
                mergeDetects(),
                joins(),
                leaves(),
                commitTokens(),
                holdCancels(),
                nodelists(),
                pulses(),
                beacons(),
                trials(),
                receipts(),
                diskReceipts(),
                fetches(),
                segments(),
                pieces(),
                congestedTokens());
    }

    static Arbitrary<NodeId> nodes() {
        return Arbitraries.oneOf(Arbitraries.integers().between(1, 20), Arbitraries.integers())
                .filter(value -> value != 0)
                .map(NodeId::new);
    }

    static Arbitrary<NodeSet> nodeSets(final int atLeast) {
        return nodes().list().ofMinSize(atLeast).ofMaxSize(10).map(NodeSet::copyOf);
    }

    static Arbitrary<RingId> ringIds() {
        return Combinators.combine(nodes(), Arbitraries.longs()).as(RingId::new);
    }

    static Arbitrary<OrfToken> orfTokens() {
        final Arbitrary<Integer> numbers = Arbitraries.integers();
        final Arbitrary<Integer> counts = Arbitraries.integers().greaterOrEqual(0);
        return Combinators.combine(
                        nodes(),
                        ringIds(),
                        numbers.array(int[].class).ofSize(4),
                        counts,
                        counts,
                        Arbitraries.of(true, false),
                        numbers.array(int[].class).ofMaxSize(OrfToken.RETRANSMIT_ENTRIES_MAX))
                .as((sender, ringId, fields, backlog, fcc, isRetransmitting, requests) -> OrfToken.draft(sender, ringId)
                        .seq(fields[0])
                        .tokenSeq(fields[1])
                        .aru(fields[2], fields[3])
                        .backlogMessages(backlog)
                        .fccMessages(fcc)
                        .retransmitting(isRetransmitting)
                        .retransmitRequests(requests)
                        .build());
    }

    static Arbitrary<RegularMessage> regularMessages() {
        return Combinators.combine(
                        nodes(),
                        Arbitraries.integers(),
                        Arbitraries.integers(),
                        ringIds(),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false),
                        Arbitraries.bytes().array(byte[].class).ofMaxSize(60))
                .as(RegularMessage::new);
    }

    static Arbitrary<Piece> pieces() {
        return Combinators.combine(
                        regularMessages(),
                        Arbitraries.integers().between(1, 65_535),
                        Arbitraries.integers().between(0, 63))
                .as((frame, bytes, index) -> Piece.of(
                        frame.withPayload(Arrays.copyOf(frame.payload(), bytes)),
                        index % Long.bitCount(Piece.allOf(bytes))));
    }

    static Arbitrary<OrfToken> congestedTokens() {
        return Combinators.combine(
                        orfTokens(),
                        Arbitraries.integers().between(1, Congestion.FRAME_PIECES_MAX),
                        Arbitraries.integers().between(1, 255),
                        Arbitraries.longs().array(long[].class).ofSize(OrfToken.RETRANSMIT_ENTRIES_MAX))
                .as((token, framePieces, count, missing) -> token.edit()
                        .congestion(new Congestion(
                                framePieces,
                                count,
                                256 - count,
                                Arrays.copyOf(missing, token.retransmitRequestCount())))
                        .build());
    }

    static Arbitrary<MergeDetect> mergeDetects() {
        return Combinators.combine(nodes(), ringIds(), hearings().injectNull(0.3))
                .as(MergeDetect::new);
    }

    static Arbitrary<Hearing> hearings() {
        return Combinators.combine(
                        nodeSets(1),
                        nodeSets(0),
                        ringIds().injectNull(0.3),
                        Arbitraries.of(true, false),
                        Arbitraries.longs().injectNull(0.3))
                .as((members, heard, wanted, isAsking, bits) -> new Hearing(
                        members,
                        heard,
                        wanted,
                        isAsking,
                        bits == null ? null : new Hearing.Offer(some(heard, bits), some(heard, bits >> 20))));
    }

    private static NodeSet some(final NodeSet nodes, final long bits) {
        return NodeSet.copyOf(nodes.asList().stream()
                .filter(node -> (bits >> nodes.indexOf(node) & 1) == 1)
                .toList());
    }

    static Arbitrary<Receipt> receipts() {
        return Combinators.combine(nodes(), ringIds(), Arbitraries.integers(), Arbitraries.integers())
                .as(Receipt::new);
    }

    private static Arbitrary<TransferId> transferIds() {
        return Combinators.combine(
                        nodes(),
                        nodes(),
                        Arbitraries.longs(),
                        Combinators.combine(nodes(), Arbitraries.integers(), Arbitraries.longs())
                                .as(DiskReceipt.Round::new),
                        Arbitraries.integers())
                .as(TransferId::new);
    }

    static Arbitrary<Fetch> fetches() {
        return Combinators.combine(
                        transferIds(),
                        Arbitraries.integers(),
                        Arbitraries.integers().greaterOrEqual(Fetch.DONE),
                        Arbitraries.integers().between(0, 1 << 30),
                        Arbitraries.integers().between(0, Fetch.LENGTH_MAX))
                .as(Fetch::new);
    }

    static Arbitrary<Segment> segments() {
        return Combinators.combine(
                        transferIds(),
                        Arbitraries.integers(),
                        Arbitraries.integers().between(0, 1 << 30),
                        Arbitraries.of(Segment.UNKNOWN, Integer.MAX_VALUE),
                        Arbitraries.bytes().array(byte[].class).ofMaxSize(40))
                .as((id, number, offset, total, bytes) -> new Segment(id, number, offset, offset + 50, total, bytes));
    }

    static Arbitrary<DiskReceipt> diskReceipts() {
        final Arbitrary<DiskReceipt.Mark> marks = Combinators.combine(
                        Combinators.combine(nodes(), Arbitraries.integers(), Arbitraries.longs())
                                .as(DiskReceipt.Round::new),
                        Arbitraries.longs())
                .as(DiskReceipt.Mark::new);
        return Combinators.combine(
                        nodes(),
                        ringIds(),
                        Arbitraries.longs(),
                        Arbitraries.longs(),
                        Arbitraries.longs(),
                        marks.list().ofMaxSize(DiskReceipt.MARKS_MAX))
                .as(DiskReceipt::new);
    }

    static Arbitrary<TokenHoldCancel> holdCancels() {
        return Combinators.combine(nodes(), ringIds()).as(TokenHoldCancel::new);
    }

    static Arbitrary<Level> levels() {
        return Arbitraries.of(Level.class);
    }

    static Arbitrary<Join> joins() {
        return Combinators.combine(nodes(), nodeSets(0), nodeSets(0), Arbitraries.longs(), levels())
                .as((sender, proc, failed, ringSeq, level) ->
                        new Join(sender, proc, failed, ringSeq, false, level, 0, Release.UNKNOWN));
    }

    static Arbitrary<Join> leaves() {
        return Combinators.combine(nodes(), nodeSets(0), nodeSets(0), Arbitraries.longs(), levels())
                .as((sender, proc, failed, ringSeq, level) -> new Join(
                        sender, proc.minus(sender), failed.plus(sender), ringSeq, true, level, 0, Release.UNKNOWN));
    }

    static Arbitrary<Beacon> beacons() {
        final Arbitrary<Integer> any = Arbitraries.integers();
        return Combinators.combine(
                        nodes(),
                        Arbitraries.of(Beacon.Channel.class),
                        any.list().ofSize(3),
                        Arbitraries.of(Beacon.Request.class),
                        Arbitraries.integers().between(0, 65_535),
                        Combinators.combine(nodes(), any, any, any)
                                .as(Beacon.Receipt::new)
                                .list()
                                .ofMaxSize(8),
                        Combinators.combine(nodes(), Arbitraries.of(BeaconCodec.SYMPTOMS))
                                .as(SickNode::new)
                                .list()
                                .ofMaxSize(8))
                .as((sender, channel, numbers, request, intervalMs, receipts, findings) -> new Beacon(
                        sender,
                        channel,
                        numbers.get(0),
                        numbers.get(1),
                        request,
                        intervalMs,
                        numbers.get(2),
                        receipts,
                        findings));
    }

    static Arbitrary<Trial> trials() {
        final Arbitrary<Integer> any = Arbitraries.integers();
        final Arbitrary<Trial.Note> notes = Combinators.combine(
                        nodes(),
                        any,
                        any,
                        Arbitraries.of(false, true),
                        Arbitraries.of(BeaconCodec.SYMPTOMS).optional())
                .as(Trial.Note::new);
        return Combinators.combine(
                        nodes(),
                        Arbitraries.of(Beacon.Channel.class),
                        any,
                        any,
                        any,
                        Arbitraries.integers().between(0, 65_535),
                        notes.list().ofMaxSize(8),
                        Arbitraries.integers().between(0, 300))
                .as(Trial::new);
    }

    static Arbitrary<Pulse> pulses() {
        final Arbitrary<Long> any = Arbitraries.longs();
        final Arbitrary<Long> times = Arbitraries.longs().between(0, Pulse.TIME_MAX_NS);
        final Arbitrary<Pulse.Body> bodies = Arbitraries.oneOf(
                Combinators.combine(any, times, times).as(Pulse.Question::new),
                Combinators.combine(any, any, times, any).as(Pulse.Echo::new));
        return Combinators.combine(
                        nodes(),
                        any,
                        any,
                        bodies,
                        Combinators.combine(nodeSets(0), nodeSets(0), nodeSets(0))
                                .as(Pulse.Suspects::new),
                        any.list().ofMaxSize(Pulse.ENDED_MAX))
                .as(Pulse::new);
    }

    static Arbitrary<Nodelist> nodelists() {
        final Arbitrary<String> names = Arbitraries.strings().ofMaxLength(20);
        final Arbitrary<Nodelist.Entry> entries = Combinators.combine(
                        nodes(), Arbitraries.strings().alpha().ofMinLength(1).ofMaxLength(255), names)
                .as(Nodelist.Entry::new);
        return Combinators.combine(
                        nodes(),
                        Arbitraries.longs(),
                        Arbitraries.integers().between(8, 384),
                        entries.list().ofMaxSize(8))
                .as((sender, edition, total, nodes) -> new Nodelist(sender, edition, total, nodes, ClusterId.NONE));
    }

    static Arbitrary<CommitToken> commitTokens() {
        final Arbitrary<MemberEntry> entries = Combinators.combine(
                        ringIds(), Arbitraries.integers(), Arbitraries.integers(), Arbitraries.of(true, false))
                .as(MemberEntry::new);
        return nodeSets(1)
                .flatMap(members -> Combinators.combine(
                                nodes(),
                                Arbitraries.integers(),
                                ringIds(),
                                Arbitraries.integers().between(0, members.size()),
                                entries.injectNull(0.3).list().ofSize(members.size()),
                                levels())
                        .as((sender, tokenSeq, ringId, index, list, level) ->
                                new CommitToken(sender, tokenSeq, ringId, index, members, list, level)));
    }
}
