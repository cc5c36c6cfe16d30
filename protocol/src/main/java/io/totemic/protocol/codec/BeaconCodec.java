/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Beacon;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 8. After the header: number u32, stamp u32, stream u8, request u8, interval u16, aru u32, the numbers of
 * receipts and of findings u16 each; for each receipt node, stamp, time held and gaps, u32 each; for each finding node
 * u32 and symptom u8; an optional {@link Appendix}.
 */
final class BeaconCodec {

    private static final int NUMBER_OFFSET = 13;
    private static final int STAMP_OFFSET = 17;
    private static final int CHANNEL_OFFSET = 21;
    private static final int REQUEST_OFFSET = 22;
    private static final int INTERVAL_OFFSET = 23;
    private static final int ARU_OFFSET = 25;
    private static final int RECEIPTS_OFFSET = 29;
    private static final int FINDINGS_OFFSET = 31;
    private static final int LISTS_OFFSET = 33;
    private static final int RECEIPT_BYTES = 16;
    private static final int FINDING_BYTES = 5;

    /**
     * Fills the shortest packet into which links split a frame. A path that passes only shorter ones loses commit
     * tokens, and no ring would form while the beacons showed nothing wrong.
     */
    static final int TOKEN_STREAM_MIN_BYTES = 192;

    /** The index in these lists is the number on the wire, so they may grow only at the end. */
    static final List<Beacon.Channel> CHANNELS =
            List.of(Beacon.Channel.DATA, Beacon.Channel.TOKEN, Beacon.Channel.CONTROL);

    private static final List<Beacon.Request> REQUESTS =
            List.of(Beacon.Request.NOTHING, Beacon.Request.ANSWER, Beacon.Request.WITNESS);

    static final List<Symptom> SYMPTOMS = List.of(
            Symptom.SILENT,
            Symptom.LATE,
            Symptom.DATA_LOST,
            Symptom.TOKENS_LOST,
            Symptom.CONTROL_LOST,
            Symptom.ENDS_RINGS,
            Symptom.RING_NOT_STORED,
            Symptom.LOSSY);

    private BeaconCodec() {}

    static int encode(final Beacon beacon, final MutableDirectBuffer buffer, final int offset) {
        final ByteOrder order = ByteOrder.LITTLE_ENDIAN;
        FrameLayout.putHeader(
                buffer, offset, FrameLayout.TYPE_BEACON, 0, beacon.sender().value());
        buffer.putInt(offset + NUMBER_OFFSET, beacon.number(), order);
        buffer.putInt(offset + STAMP_OFFSET, beacon.stampMs(), order);
        buffer.putByte(offset + CHANNEL_OFFSET, (byte) CHANNELS.indexOf(beacon.channel()));
        buffer.putByte(offset + REQUEST_OFFSET, (byte) REQUESTS.indexOf(beacon.request()));
        buffer.putShort(offset + INTERVAL_OFFSET, (short) beacon.intervalMs(), order);
        buffer.putInt(offset + ARU_OFFSET, beacon.aru(), order);
        buffer.putShort(offset + RECEIPTS_OFFSET, (short) beacon.receipts().size(), order);
        buffer.putShort(offset + FINDINGS_OFFSET, (short) beacon.findings().size(), order);
        int at = offset + LISTS_OFFSET;
        for (final Beacon.Receipt receipt : beacon.receipts()) {
            buffer.putInt(at, receipt.node().value(), order);
            buffer.putInt(at + Integer.BYTES, receipt.stampMs(), order);
            buffer.putInt(at + 2 * Integer.BYTES, receipt.heldMs(), order);
            buffer.putInt(at + 3 * Integer.BYTES, receipt.gaps(), order);
            at += RECEIPT_BYTES;
        }
        for (final SickNode finding : beacon.findings()) {
            Invariants.check(SYMPTOMS.contains(finding.symptom()), "%s has no number on the wire", finding.symptom());
            buffer.putInt(at, finding.node().value(), order);
            buffer.putByte(at + Integer.BYTES, (byte) SYMPTOMS.indexOf(finding.symptom()));
            at += FINDING_BYTES;
        }
        if (beacon.channel() == Beacon.Channel.TOKEN) {
            at = Appendix.pad(buffer, at, offset + TOKEN_STREAM_MIN_BYTES);
        }
        return at - offset;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < LISTS_OFFSET) {
            return FrameFault.LENGTH;
        }
        final int receipts = count(buffer, offset + RECEIPTS_OFFSET, order);
        final int findings = count(buffer, offset + FINDINGS_OFFSET, order);
        if (buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) == 0
                || Byte.toUnsignedInt(buffer.getByte(offset + CHANNEL_OFFSET)) >= CHANNELS.size()
                || Byte.toUnsignedInt(buffer.getByte(offset + REQUEST_OFFSET)) >= REQUESTS.size()
                || Math.max(receipts, findings) > FrameLayout.PROCESSOR_COUNT_MAX) {
            return FrameFault.RANGE;
        }
        final int receiptsEnd = LISTS_OFFSET + receipts * RECEIPT_BYTES;
        final int end = receiptsEnd + findings * FINDING_BYTES;
        if (length < end || !Appendix.isSane(buffer, offset + end, length - end, order)) {
            return FrameFault.LENGTH;
        }
        for (int at = LISTS_OFFSET; at < end; at += at < receiptsEnd ? RECEIPT_BYTES : FINDING_BYTES) {
            if (buffer.getInt(offset + at) == 0) {
                return FrameFault.RANGE;
            }
        }
        return null;
    }

    static Beacon decode(final DirectBuffer buffer, final int offset, final ByteOrder order) {
        int at = offset + LISTS_OFFSET;
        final List<Beacon.Receipt> receipts = new ArrayList<>();
        for (int i = count(buffer, offset + RECEIPTS_OFFSET, order); i > 0; i--, at += RECEIPT_BYTES) {
            receipts.add(new Beacon.Receipt(
                    new NodeId(buffer.getInt(at, order)),
                    buffer.getInt(at + Integer.BYTES, order),
                    buffer.getInt(at + 2 * Integer.BYTES, order),
                    buffer.getInt(at + 3 * Integer.BYTES, order)));
        }
        final List<SickNode> findings = new ArrayList<>();
        for (int i = count(buffer, offset + FINDINGS_OFFSET, order); i > 0; i--, at += FINDING_BYTES) {
            final int symptom = Byte.toUnsignedInt(buffer.getByte(at + Integer.BYTES));
            // A later build may know more symptoms.
            if (symptom < SYMPTOMS.size()) {
                findings.add(new SickNode(new NodeId(buffer.getInt(at, order)), SYMPTOMS.get(symptom)));
            }
        }
        return new Beacon(
                new NodeId(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                CHANNELS.get(buffer.getByte(offset + CHANNEL_OFFSET)),
                buffer.getInt(offset + NUMBER_OFFSET, order),
                buffer.getInt(offset + STAMP_OFFSET, order),
                REQUESTS.get(buffer.getByte(offset + REQUEST_OFFSET)),
                Short.toUnsignedInt(buffer.getShort(offset + INTERVAL_OFFSET, order)),
                buffer.getInt(offset + ARU_OFFSET, order),
                receipts,
                findings);
    }

    private static int count(final DirectBuffer buffer, final int at, final ByteOrder order) {
        return Short.toUnsignedInt(buffer.getShort(at, order));
    }
}
