/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.HashMap;
import java.util.Map;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reassembles fragmented frames, up to the maximum length of a frame. Aeron's own assembler has no limit: a sender of
 * first fragments without last ones would fill the heap.
 *
 * <p>Called only by the loop. Frames that are too long or lack a fragment are dropped and counted.
 */
final class BoundedAssembler implements FragmentHandler {

    /** Maximum number of sessions with an incomplete frame. If some are forgotten, the lost frames are sent again. */
    static final int MAX_SESSIONS = 64;

    /** The incomplete frame of one session, or the buffer for its next one. */
    private static final class Part {
        private final UnsafeBuffer buffer;
        private boolean isOpen;
        private int length;
        private long endPosition;

        Part(final int maxFrameBytes) {
            buffer = new UnsafeBuffer(new byte[maxFrameBytes]);
        }
    }

    private final FragmentHandler whole;
    private final int maxFrameBytes;
    private final LinkCounters counters;
    private final Map<Integer, Part> parts = new HashMap<>();

    /**
     * Passes complete frames of at most {@code maxFrameBytes} to {@code whole}, with the header of their last fragment.
     */
    BoundedAssembler(final FragmentHandler whole, final int maxFrameBytes, final LinkCounters counters) {
        this.whole = whole;
        this.maxFrameBytes = maxFrameBytes;
        this.counters = counters;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final byte flags = header.flags();
        final boolean isFirst = (flags & FrameDescriptor.BEGIN_FRAG_FLAG) == FrameDescriptor.BEGIN_FRAG_FLAG;
        final boolean isLast = (flags & FrameDescriptor.END_FRAG_FLAG) == FrameDescriptor.END_FRAG_FLAG;
        if (isFirst && isLast) {
            whole.onFragment(buffer, offset, length, header);
            return;
        }
        final Part part = partOf(header.sessionId(), isFirst);
        if (isFirst) {
            part.isOpen = true;
            part.length = 0;
        } else if (part == null || !part.isOpen) {
            // The rest of a frame that was dropped, or whose first fragment was lost.
            if (isLast) {
                counters.increment(LinkCounters.Counter.INCOMPLETE_FRAMES);
            }
            return;
        } else if (!isNext(part, length, header)) {
            part.isOpen = false;
            if (isLast) {
                counters.increment(LinkCounters.Counter.INCOMPLETE_FRAMES);
            }
            return;
        }
        if (part.length + length > maxFrameBytes) {
            counters.increment(LinkCounters.Counter.MALFORMED_DATAGRAMS);
            part.isOpen = false;
            return;
        }
        part.buffer.putBytes(part.length, buffer, offset, length);
        part.length += length;
        part.endPosition = header.position();
        if (isLast) {
            // Closed first, because the handler may throw.
            part.isOpen = false;
            whole.onFragment(part.buffer, 0, part.length, header);
        }
    }

    private Part partOf(final int session, final boolean isFirst) {
        final Part known = parts.get(session);
        if (known != null || !isFirst) {
            return known;
        }
        if (parts.size() >= MAX_SESSIONS) {
            parts.values().removeIf(part -> !part.isOpen);
        }
        if (parts.size() >= MAX_SESSIONS) {
            parts.clear();
        }
        final Part part = new Part(maxFrameBytes);
        parts.put(session, part);
        return part;
    }

    /** Whether the fragment follows the last one, possibly after the end of a term that was too short for it. */
    private static boolean isNext(final Part part, final int length, final Header header) {
        final int bytes = BitUtil.align(length + DataHeaderFlyweight.HEADER_LENGTH, FrameDescriptor.FRAME_ALIGNMENT);
        final long missing = header.position() - bytes - part.endPosition;
        return missing == 0 || (header.termOffset() == 0 && missing > 0 && missing < bytes);
    }

    /** Number of sessions with an incomplete frame. */
    int openSessions() {
        return (int) parts.values().stream().filter(part -> part.isOpen).count();
    }
}
