/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.RegularMessage;

/** Counts the messages in frames, for statistics. */
public final class MessageCount {

    private static final int BYTE_MASK = 0xFF;

    /** What one writer has in a frame of the sequencer. */
    public record Share(int messages, int bytes) {}

    private MessageCount() {}

    /** Whether a sequencer has numbered this frame, so that its messages may be those of other nodes. */
    public static boolean isFromSequencer(final RegularMessage frame) {
        return Bundle.isIn(frame);
    }

    /** Counts what {@code writer} has forwarded. A frame that is not from a sequencer has no such share. */
    public static Share shareOf(final NodeId writer, final RegularMessage frame) {
        final Bundle bundle = Bundle.of(frame);
        int messages = 0;
        int bytes = 0;
        if (bundle != null) {
            for (final Bundle.Part part : bundle.parts()) {
                if (part.writer().equals(writer)) {
                    messages += endingIn(frame.payload(), part.offset(), part.length());
                    bytes += part.length();
                }
            }
        }
        return new Share(messages, bytes);
    }

    /** How many messages end in this frame. Reads only the header, which may be wrong in a frame of another node. */
    public static int endingIn(final RegularMessage frame) {
        final Bundle bundle = Bundle.of(frame);
        if (bundle == null) {
            return endingIn(frame.payload(), 0, frame.payload().length);
        }
        int count = 0;
        for (final Bundle.Part part : bundle.parts()) {
            count += endingIn(frame.payload(), part.offset(), part.length());
        }
        return count;
    }

    private static int endingIn(final byte[] packet, final int offset, final int length) {
        if (length < PacketLayout.LENGTHS_OFFSET) {
            return 0;
        }
        final int begun = (packet[offset + PacketLayout.COUNT_OFFSET] & BYTE_MASK)
                | (packet[offset + PacketLayout.COUNT_OFFSET + 1] & BYTE_MASK) << Byte.SIZE;
        final boolean isLastContinued = packet[offset + PacketLayout.FRAGMENTED_OFFSET] != 0;
        return isLastContinued ? Math.max(0, begun - 1) : begun;
    }
}
