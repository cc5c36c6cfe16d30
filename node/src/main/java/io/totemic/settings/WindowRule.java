/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

/**
 * Calculates how many bytes a node may send in one visit of the token, and how many the link must buffer for a receiver
 * that does not read, so that the receiver is never overrun. A receiver that was overrun gets nothing for seconds after
 * it resumes.
 *
 * <p>While one member does not read, the token visits a sender at most twice, since it does not pass that member. In
 * each visit the sender transmits requested retransmissions and new frames, some of which may follow the token,
 * together at most {@code max_messages}. If these would be more bytes than a link can buffer, the limit is in bytes.
 *
 * @param visitBytes maximum bytes of frames in one visit, retransmissions included
 * @param windowBytes maximum bytes that one sender may have outstanding at one receiver
 * @param isLimiting whether the limit is in bytes, below {@code max_messages}
 */
record WindowRule(int visitBytes, int windowBytes, boolean isLimiting) {

    /** The largest window of a receiver. The buffers of a stream are six times as large. */
    static final int LARGEST_WINDOW_BYTES = 32 * 1024 * 1024;

    private static final int VISITS_OUTSTANDING = 2;

    /** What a frame may occupy beyond its own length: headers of the link, and padding. */
    private static final int FRAME_MARGIN_BYTES = 128;

    /** At most one in this many bytes is a header, if a frame is sent in the shortest segments; with some margin. */
    private static final int SEGMENT_HEADERS_ONE_IN = 32;

    /** The same for frames that are hardly longer than a segment. */
    private static final int SHORT_FRAMES_HEADERS_ONE_IN = 16;

    /**
     * The rule for one configuration.
     *
     * @param longestFrameBytes length of the longest data frame, or {@code netmtu}, which is larger
     */
    static WindowRule of(final int maxMessages, final int longestFrameBytes) {
        return of(maxMessages, longestFrameBytes, LARGEST_WINDOW_BYTES);
    }

    /**
     * Like {@link #of(int, int)}, on a host whose kernel buffers at most {@code receiveBufferBytes} for a node that
     * does not read. The bytes of two visits must fit into that buffer; a visit always has room for one frame.
     */
    static WindowRule of(final int maxMessages, final int longestFrameBytes, final int receiveBufferBytes) {
        final int largestVisitBytes = Math.max(
                Math.min(LARGEST_WINDOW_BYTES, receiveBufferBytes) / VISITS_OUTSTANDING,
                longestFrameBytes + longestFrameBytes / (SHORT_FRAMES_HEADERS_ONE_IN - 1) + FRAME_MARGIN_BYTES);
        final long wantedBytes = (long) maxMessages * (longestFrameBytes + FRAME_MARGIN_BYTES);
        final long sentBytes = wantedBytes + (long) maxMessages * (longestFrameBytes / SEGMENT_HEADERS_ONE_IN);
        final boolean isLimiting = sentBytes > largestVisitBytes;
        return new WindowRule(
                isLimiting ? largestVisitBytes - largestVisitBytes / SHORT_FRAMES_HEADERS_ONE_IN : (int) wantedBytes,
                (int) Math.min(sentBytes, largestVisitBytes) * VISITS_OUTSTANDING,
                isLimiting);
    }
}
