/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.DirectBuffer;
import java.nio.ByteOrder;
import java.nio.ByteBuffer;
import io.totemic.totem.link.Links;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import io.aeron.protocol.HeaderFlyweight;
/**
 * The frames of transfers, each in a datagram of its own: Aeron's header of 8 bytes for a frame that it skips, and the
 * envelope. They pass no stream. One with a window for a long path would cost megabytes of shared memory for each peer,
 * and a transfer has its own flow control. Called only by the loop.
 */
final class BulkFrames {

    /** Kind of the frame; {@link PeerPaths} and {@link WillDatagram} use others. */
    private static final byte KIND = 3;

    private static final int HEADER_BYTES = 8;
    private static final int DATAGRAM_BYTES_MAX = 16 * 1024;
    private static final int QUEUE_BYTES = 512 * 1024;

    private final ByteBuffer datagram = ByteBuffer.allocateDirect(DATAGRAM_BYTES_MAX);
    private final UnsafeBuffer out = new UnsafeBuffer(datagram);
    private final OneToOneRingBuffer arrived = new OneToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(QUEUE_BYTES + RingBufferDescriptor.TRAILER_LENGTH)));
    private final LinkCounters counters;

    BulkFrames(final LinkCounters counters) {
        this.counters = counters;
    }

    /** The longest envelope that fits into a datagram of this length. */
    static int envelopeBytesIn(final int datagramBytes) {
        return Math.min(datagramBytes, DATAGRAM_BYTES_MAX) - HEADER_BYTES;
    }

    /** The datagram for this envelope, which is valid until the next call. */
    ByteBuffer datagramOf(final DirectBuffer envelope, final int offset, final int length) {
        out.putInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, HEADER_BYTES + length, ByteOrder.LITTLE_ENDIAN);
        out.putByte(HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION);
        out.putByte(HeaderFlyweight.FLAGS_FIELD_OFFSET, KIND);
        out.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT, ByteOrder.LITTLE_ENDIAN);
        out.putBytes(HEADER_BYTES, envelope, offset, length);
        return datagram.clear().limit(HEADER_BYTES + length);
    }

    static boolean isBulk(final DirectBuffer frame) {
        return frame.getByte(HeaderFlyweight.FLAGS_FIELD_OFFSET) == KIND;
    }

    /** Keeps the frame at the start of so many received bytes. Returns its length; 0 if it is malformed. */
    int take(final DirectBuffer frame, final int length) {
        final int bytes = frame.getInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (bytes <= HEADER_BYTES || bytes > Math.min(length, DATAGRAM_BYTES_MAX)) {
            return 0;
        }
        if (!arrived.write(KIND, frame, HEADER_BYTES, bytes - HEADER_BYTES)) {
            counters.increment(LinkCounters.Counter.DROPPED_QUEUE_FULL);
        }
        return bytes;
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
