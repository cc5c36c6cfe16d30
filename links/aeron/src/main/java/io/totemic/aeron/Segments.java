/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;

/** Determines where a row of Aeron's frames may be split, so that each datagram starts with a frame. */
final class Segments {

    /** In a receiver's report, after the session id. */
    private static final int REPORTED_SESSION_ID_OFFSET = 8;

    private Segments() {}

    /**
     * End of the frames that can be passed to the kernel in one call, which splits them every {@code segmentBytes}: the
     * end of the last frame, or of the first segment that the frames do not fill. A frame that is longer than a segment
     * is passed alone.
     *
     * @param from where a frame starts
     * @param to where the last frame ends; of padding there is only the header
     * @param mostSegments maximum number of segments that the kernel accepts at once
     */
    static int endOfRun(
            final ByteBuffer frames, final int from, final int to, final int segmentBytes, final int mostSegments) {
        int segment = from;
        int segments = 1;
        int at = from;
        while (at < to) {
            final int bytes = Math.min(frameBytes(frames, at), to - at);
            if (bytes < DataHeaderFlyweight.HEADER_LENGTH) {
                return to;
            }
            if (at + bytes - segment > segmentBytes) {
                return at > from ? at : at + bytes;
            }
            at += bytes;
            if (at - segment == segmentBytes) {
                if (segments == mostSegments) {
                    return at;
                }
                segments++;
                segment = at;
            }
        }
        return to;
    }

    /** Length of a frame in its term. For padding this is more than what is sent, which is only the header. */
    static int frameBytes(final ByteBuffer frames, final int at) {
        return BitUtil.align(littleEndianInt(frames, at), FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Session of the first frame, which is a data or a setup frame. */
    static int sessionId(final ByteBuffer frames) {
        return littleEndianInt(frames, frames.position() + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    }

    /** Session that a receiver's report refers to. */
    static int reportedSessionId(final ByteBuffer report) {
        return littleEndianInt(report, report.position() + REPORTED_SESSION_ID_OFFSET);
    }

    private static int littleEndianInt(final ByteBuffer frames, final int at) {
        final int value = frames.getInt(at);
        return frames.order() == ByteOrder.LITTLE_ENDIAN ? value : Integer.reverseBytes(value);
    }
}
