/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.protocol.HeaderFlyweight;
import io.totemic.totem.link.Links;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * The frames of transfers. They pass no stream of Aeron: one with a window for a long path would cost megabytes of
 * shared memory for each peer, and a transfer has its own flow control. An envelope is cut into datagrams, and is lost
 * unless they all arrive in their order. Little-endian:
 *
 * <pre>
 *  0  Aeron's header for a frame that it skips: length, version, kind, type
 *  8  number of the envelope  u32
 * 12  offset in it            u16
 * 14  its length              u16
 * </pre>
 *
 * <p>Called only by the loop.
 */
final class BulkFrames {

    /** Every node accepts an envelope of this length. */
    static final int ENVELOPE_BYTES_MAX = 16 * 1024;

    /** Kind of the frame; {@link PeerPaths} and {@link WillDatagram} use others. */
    private static final byte KIND = 3;

    private static final int NUMBER_OFFSET = 8;
    private static final int PLACE_OFFSET = 12;
    private static final int LENGTH_OFFSET = 14;
    private static final int HEADER_BYTES = 16;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int QUEUE_BYTES = 512 * 1024;

    /** Anyone can send to the port, so only so many sources can have an incomplete envelope. */
    private static final int SOURCES_MAX = 16;

    private static final class Part {
        private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[ENVELOPE_BYTES_MAX]);
        private int number;
        private int length;
    }

    private final ByteBuffer datagrams = ByteBuffer.allocateDirect(2 * ENVELOPE_BYTES_MAX);
    private final UnsafeBuffer out = new UnsafeBuffer(datagrams);
    private final LinkedHashMap<InetSocketAddress, Part> parts = new LinkedHashMap<>();
    private final OneToOneRingBuffer arrived = new OneToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(QUEUE_BYTES + RingBufferDescriptor.TRAILER_LENGTH)));
    private final LinkCounters counters;
    private int number;

    BulkFrames(final LinkCounters counters) {
        this.counters = counters;
    }

    /** The datagrams for this envelope, all but the last of this length. They are valid until the next call. */
    ByteBuffer datagramsOf(final DirectBuffer envelope, final int offset, final int length, final int datagramBytes) {
        number++;
        int at = 0;
        for (int place = 0; place < length; place += datagramBytes - HEADER_BYTES) {
            final int bytes = Math.min(datagramBytes - HEADER_BYTES, length - place);
            out.putInt(at + HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, HEADER_BYTES + bytes, ORDER);
            out.putByte(at + HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION);
            out.putByte(at + HeaderFlyweight.FLAGS_FIELD_OFFSET, KIND);
            out.putShort(at + HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT, ORDER);
            out.putInt(at + NUMBER_OFFSET, number, ORDER);
            out.putChar(at + PLACE_OFFSET, (char) place, ORDER);
            out.putChar(at + LENGTH_OFFSET, (char) length, ORDER);
            out.putBytes(at + HEADER_BYTES, envelope, offset + place, bytes);
            at += HEADER_BYTES + bytes;
        }
        return datagrams.clear().limit(at);
    }

    static boolean isBulk(final DirectBuffer frame) {
        return frame.getByte(HeaderFlyweight.FLAGS_FIELD_OFFSET) == KIND;
    }

    /** Takes the datagram at the start of so many received bytes. Returns its length; 0 if it is malformed. */
    int take(final DirectBuffer frame, final int length, final InetSocketAddress source) {
        final int frameBytes = frame.getInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, ORDER);
        if (frameBytes <= HEADER_BYTES || frameBytes > length) {
            return 0;
        }
        final int bytes = frameBytes - HEADER_BYTES;
        final int place = frame.getChar(PLACE_OFFSET, ORDER);
        final int envelopeBytes = frame.getChar(LENGTH_OFFSET, ORDER);
        if (place + bytes > envelopeBytes || envelopeBytes > ENVELOPE_BYTES_MAX) {
            return 0;
        }
        final Part part = partOf(source);
        if (place == 0) {
            part.number = frame.getInt(NUMBER_OFFSET, ORDER);
            part.length = 0;
        }
        if (part.number == frame.getInt(NUMBER_OFFSET, ORDER) && part.length == place) {
            part.bytes.putBytes(place, frame, HEADER_BYTES, bytes);
            part.length += bytes;
            if (part.length == envelopeBytes && !arrived.write(KIND, part.bytes, 0, envelopeBytes)) {
                counters.increment(LinkCounters.Counter.DROPPED_QUEUE_FULL);
            }
        } else if (place + bytes == envelopeBytes) {
            counters.increment(LinkCounters.Counter.INCOMPLETE_FRAMES);
        }
        return frameBytes;
    }

    /** A new source takes over the buffer of the oldest one. */
    private Part partOf(final InetSocketAddress source) {
        if (!parts.containsKey(source)) {
            parts.put(
                    source,
                    parts.size() < SOURCES_MAX
                            ? new Part()
                            : parts.pollFirstEntry().getValue());
        }
        return parts.get(source);
    }

    /** Whether further datagrams had better stay in the socket until these frames are polled. */
    boolean isCrowded() {
        return arrived.size() > QUEUE_BYTES / 2;
    }

    /** Passes on all frames that have arrived, and returns their number. */
    int poll(final Links.Receiver receiver) {
        int polled = 0;
        while (arrived.size() > 0) {
            polled += arrived.read((_, buffer, offset, length) -> receiver.onFrame(buffer, offset, length));
        }
        return polled;
    }
}
