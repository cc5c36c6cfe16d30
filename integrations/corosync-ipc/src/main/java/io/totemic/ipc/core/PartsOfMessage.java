/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.group.Payload;
import java.nio.ByteBuffer;

/**
 * A long message that the client library is sending in parts. It is either kept until it is complete, or each part is
 * passed on. Not thread-safe.
 */
public final class PartsOfMessage {

    /** Length of the longest message of a group. */
    private static final int WHOLE_MAX_BYTES = 64 * 1024 * 1024;

    private final int wholeBytes;

    /** Null if the parts are passed on. */
    private final byte[] whole;

    private int filled;

    /** A message of which nothing has arrived yet. */
    public PartsOfMessage(final int wholeBytes, final boolean isKept) {
        this.wholeBytes = wholeBytes;
        whole = isKept ? new byte[wholeBytes] : null;
    }

    /** Whether a message can have this length. */
    public static boolean isLength(final int wholeBytes) {
        return wholeBytes >= 0 && wholeBytes <= WHOLE_MAX_BYTES;
    }

    /** Adds the part in a request, and returns it; null if it does not fit. */
    public Payload add(final ClientRequest request) {
        final byte[] part = CpgMessages.part(request);
        if (part == null || part.length > wholeBytes - filled) {
            return null;
        }
        if (whole != null) {
            System.arraycopy(part, 0, whole, filled, part.length);
        }
        filled += part.length;
        return Payload.part(ByteBuffer.wrap(part), filled - part.length, wholeBytes);
    }

    /** Length of the message. */
    public int wholeBytes() {
        return wholeBytes;
    }

    /** Whether all parts have been added. */
    public boolean isComplete() {
        return filled == wholeBytes;
    }

    /** The bytes that are kept; null if the parts are passed on. */
    public byte[] kept() {
        return whole;
    }
}
