/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static io.totemic.protocol.codec.FrameLayout.HEADER_LENGTH;
import static io.totemic.protocol.codec.FrameLayout.NODE_ID_OFFSET;
import static io.totemic.protocol.codec.FrameLayout.PROCESSOR_COUNT_MAX;
import static io.totemic.protocol.codec.FrameLayout.TYPE_NODELIST;
import static io.totemic.protocol.codec.FrameLayout.putHeader;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Nodelist;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 6, which Corosync does not have: the edition u64, the numbers of all nodes and of those in this frame, u16
 * each, then for each node its id u32, address and name. A text is its length u8 and that many bytes of UTF-8.
 */
final class NodelistCodec {

    private static final int EDITION_OFFSET = HEADER_LENGTH;
    private static final int TOTAL_OFFSET = EDITION_OFFSET + Long.BYTES;
    private static final int COUNT_OFFSET = TOTAL_OFFSET + Short.BYTES;
    private static final int NODES_OFFSET = COUNT_OFFSET + Short.BYTES;

    private NodelistCodec() {}

    static int encode(final Nodelist message, final MutableDirectBuffer buffer, final int offset) {
        putHeader(buffer, offset, TYPE_NODELIST, 0, message.sender().value());
        buffer.putLong(offset + EDITION_OFFSET, message.edition(), ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(offset + TOTAL_OFFSET, (short) message.total(), ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(offset + COUNT_OFFSET, (short) message.nodes().size(), ByteOrder.LITTLE_ENDIAN);
        int at = offset + NODES_OFFSET;
        for (final Nodelist.Entry entry : message.nodes()) {
            buffer.putInt(at, entry.node().value(), ByteOrder.LITTLE_ENDIAN);
            at = putText(entry.address(), buffer, at + Integer.BYTES);
            at = putText(entry.name(), buffer, at);
        }
        return Appendix.put(0, message.cluster().bits(), buffer, offset, at) - offset;
    }

    private static int putText(final String text, final MutableDirectBuffer buffer, final int at) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > Nodelist.TEXT_BYTES_MAX) {
            throw new IllegalArgumentException("'" + text + "' is too long, must be at most 255 bytes");
        }
        buffer.putByte(at, (byte) bytes.length);
        buffer.putBytes(at + 1, bytes);
        return at + 1 + bytes.length;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < NODES_OFFSET) {
            return FrameFault.LENGTH;
        }
        final int total = buffer.getShort(offset + TOTAL_OFFSET, order) & 0xFFFF;
        final int count = buffer.getShort(offset + COUNT_OFFSET, order) & 0xFFFF;
        if (total > PROCESSOR_COUNT_MAX || count > total || buffer.getInt(offset + NODE_ID_OFFSET, order) == 0) {
            return FrameFault.RANGE;
        }
        int at = NODES_OFFSET;
        for (int node = 0; node < count; node++) {
            final int address = at + Integer.BYTES;
            final int name = address < length ? address + 1 + textBytes(buffer, offset + address) : length;
            if (name >= length) {
                return FrameFault.LENGTH;
            }
            if (buffer.getInt(offset + at) == 0 || name == address + 1) {
                return FrameFault.RANGE;
            }
            at = name + 1 + textBytes(buffer, offset + name);
            if (at > length) {
                return FrameFault.LENGTH;
            }
            if (!isText(buffer, offset + address) || !isText(buffer, offset + name)) {
                return FrameFault.RANGE;
            }
        }
        return Appendix.isSane(buffer, offset + at, length - at, order) ? null : FrameFault.LENGTH;
    }

    static Nodelist decode(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        final int count = buffer.getShort(offset + COUNT_OFFSET, order) & 0xFFFF;
        final List<Nodelist.Entry> nodes = new ArrayList<>(count);
        int at = offset + NODES_OFFSET;
        for (int i = 0; i < count; i++) {
            final int address = at + Integer.BYTES;
            final int name = address + 1 + textBytes(buffer, address);
            nodes.add(new Nodelist.Entry(
                    new NodeId(buffer.getInt(at, order)), text(buffer, address), text(buffer, name)));
            at = name + 1 + textBytes(buffer, name);
        }
        return new Nodelist(
                new NodeId(buffer.getInt(offset + NODE_ID_OFFSET, order)),
                buffer.getLong(offset + EDITION_OFFSET, order),
                buffer.getShort(offset + TOTAL_OFFSET, order) & 0xFFFF,
                nodes,
                new ClusterId(Appendix.nodelist(buffer, at, offset + length - at, order)));
    }

    private static int textBytes(final DirectBuffer buffer, final int at) {
        return buffer.getByte(at) & 0xFF;
    }

    /** Whether it is valid UTF-8; otherwise it might be longer when it is passed on. */
    private static boolean isText(final DirectBuffer buffer, final int at) {
        final byte[] bytes = new byte[textBytes(buffer, at)];
        buffer.getBytes(at + 1, bytes);
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (final CharacterCodingException notText) {
            return false;
        }
    }

    private static String text(final DirectBuffer buffer, final int at) {
        return buffer.getStringWithoutLengthUtf8(at + 1, textBytes(buffer, at));
    }
}
