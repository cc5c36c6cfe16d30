/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static io.totemic.protocol.codec.FrameLayout.*;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.MergeDetect;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 2: 29 bytes, as sent by Corosync, optionally followed by the nodes that the sender hears: 21 bytes, 4
 * bytes for each node of the two lists and an optional {@link Appendix}. Representative 0 means that the sender does
 * not want to merge. An offer is an appendix with the byte 1, and two bits for each node that is heard, from the low
 * bits of a byte on: whether it is welcome, and whether it is chosen.
 */
final class MergeDetectCodec {

    private static final byte OFFER = 1;
    private static final int OFFER_BITS_OFFSET = Short.BYTES + 1;

    private MergeDetectCodec() {}

    static int encode(final MergeDetect message, final MutableDirectBuffer buffer, final int offset) {
        final int sender = message.sender().value();
        putHeader(buffer, offset, TYPE_MERGE_DETECT, 0, sender);
        buffer.putInt(offset + MERGE_DETECT_SYSTEM_FROM_OFFSET, sender, ByteOrder.LITTLE_ENDIAN);
        RingIdCodec.encode(message.ringId(), buffer, offset + MERGE_DETECT_RING_ID_OFFSET);
        return message.hearing() == null
                ? MERGE_DETECT_LENGTH
                : MERGE_DETECT_LENGTH + encode(message.hearing(), buffer, offset + MERGE_DETECT_LENGTH);
    }

    private static int encode(final Hearing hearing, final MutableDirectBuffer buffer, final int offset) {
        buffer.putInt(offset + HEARING_MEMBERS_COUNT_OFFSET, hearing.members().size(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + HEARING_HEARD_COUNT_OFFSET, hearing.heard().size(), ByteOrder.LITTLE_ENDIAN);
        if (hearing.wanted() == null) {
            buffer.setMemory(offset + HEARING_WANTED_OFFSET, RING_ID_LENGTH, (byte) 0);
        } else {
            RingIdCodec.encode(hearing.wanted(), buffer, offset + HEARING_WANTED_OFFSET);
        }
        buffer.putByte(offset + HEARING_ASKING_OFFSET, (byte) (hearing.isAsking() ? 1 : 0));
        int at = JoinCodec.putNodes(hearing.members(), buffer, offset + HEARING_LISTS_OFFSET);
        at = JoinCodec.putNodes(hearing.heard(), buffer, at);
        return (hearing.offer() == null ? at : putOffer(hearing, buffer, at)) - offset;
    }

    private static int putOffer(final Hearing hearing, final MutableDirectBuffer buffer, final int at) {
        final NodeSet heard = hearing.heard();
        final BitSet bits = new BitSet();
        for (int i = 0; i < heard.size(); i++) {
            bits.set(2 * i, hearing.offer().welcome().contains(heard.get(i)));
            bits.set(2 * i + 1, hearing.offer().chosen().contains(heard.get(i)));
        }
        final byte[] bytes = Arrays.copyOf(bits.toByteArray(), offerBytesFor(heard));
        buffer.putShort(at, (short) (1 + bytes.length), ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(at + Short.BYTES, OFFER);
        buffer.putBytes(at + OFFER_BITS_OFFSET, bytes);
        return at + OFFER_BITS_OFFSET + bytes.length;
    }

    private static int offerBytesFor(final NodeSet heard) {
        return Math.ceilDiv(2 * heard.size(), Byte.SIZE);
    }

    private static Hearing.Offer offerIn(final DirectBuffer buffer, final int at, final int end, final NodeSet heard) {
        final byte[] bytes = new byte[offerBytesFor(heard)];
        if (end - at < OFFER_BITS_OFFSET + bytes.length || buffer.getByte(at + Short.BYTES) != OFFER) {
            return null;
        }
        buffer.getBytes(at + OFFER_BITS_OFFSET, bytes);
        final BitSet bits = BitSet.valueOf(bytes);
        return new Hearing.Offer(marked(heard, bits, 0), marked(heard, bits, 1));
    }

    private static NodeSet marked(final NodeSet heard, final BitSet bits, final int which) {
        return NodeSet.copyOf(bits.stream()
                .filter(bit -> bit % 2 == which && bit / 2 < heard.size())
                .mapToObj(bit -> heard.get(bit / 2))
                .toList());
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < MERGE_DETECT_LENGTH) {
            return FrameFault.LENGTH;
        }
        if (!RingIdCodec.isSane(buffer, offset + MERGE_DETECT_RING_ID_OFFSET)
                || buffer.getInt(offset + MERGE_DETECT_SYSTEM_FROM_OFFSET) == 0) {
            return FrameFault.RANGE;
        }
        return length == MERGE_DETECT_LENGTH
                ? null
                : checkHearing(buffer, offset + MERGE_DETECT_LENGTH, length - MERGE_DETECT_LENGTH, order);
    }

    private static FrameFault checkHearing(
            final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < HEARING_LISTS_OFFSET) {
            return FrameFault.LENGTH;
        }
        final int members = buffer.getInt(offset + HEARING_MEMBERS_COUNT_OFFSET, order);
        final int heard = buffer.getInt(offset + HEARING_HEARD_COUNT_OFFSET, order);
        if (members < 1 || members > PROCESSOR_COUNT_MAX || heard < 0 || heard > PROCESSOR_COUNT_MAX) {
            return FrameFault.RANGE;
        }
        final int end = HEARING_LISTS_OFFSET + 4 * (members + heard);
        if (length < end || !Appendix.isSane(buffer, offset + end, length - end, order)) {
            return FrameFault.LENGTH;
        }
        return JoinCodec.checkNodes(buffer, offset + HEARING_LISTS_OFFSET, offset + end);
    }

    static MergeDetect decode(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        return new MergeDetect(
                new NodeId(buffer.getInt(offset + MERGE_DETECT_SYSTEM_FROM_OFFSET, order)),
                RingIdCodec.decode(buffer, offset + MERGE_DETECT_RING_ID_OFFSET, order),
                length == MERGE_DETECT_LENGTH
                        ? null
                        : decodeHearing(buffer, offset + MERGE_DETECT_LENGTH, offset + length, order));
    }

    private static Hearing decodeHearing(
            final DirectBuffer buffer, final int offset, final int end, final ByteOrder order) {
        final int members = buffer.getInt(offset + HEARING_MEMBERS_COUNT_OFFSET, order);
        final int heard = buffer.getInt(offset + HEARING_HEARD_COUNT_OFFSET, order);
        final int lists = offset + HEARING_LISTS_OFFSET;
        final NodeSet heardNodes = JoinCodec.getNodes(buffer, lists + 4 * members, heard, order);
        return new Hearing(
                JoinCodec.getNodes(buffer, lists, members, order),
                heardNodes,
                RingIdCodec.isSane(buffer, offset + HEARING_WANTED_OFFSET)
                        ? RingIdCodec.decode(buffer, offset + HEARING_WANTED_OFFSET, order)
                        : null,
                buffer.getByte(offset + HEARING_ASKING_OFFSET) != 0,
                offerIn(buffer, lists + 4 * (members + heard), end, heardNodes));
    }
}
