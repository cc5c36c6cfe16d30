/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

/** Reassembles a long message, which the client library sends in parts. Not thread-safe. */
public final class PartsOfMessage {

    /** Length of the longest message of a group. */
    private static final int WHOLE_MAX_BYTES = 64 * 1024 * 1024;

    private byte[] whole;
    private int filled;

    /** Adds a part. Returns what is wrong with it, or {@link ClientError#OK}. */
    public ClientError add(final ClientRequest request) {
        final byte[] part = CpgMessages.part(request);
        if (CpgMessages.partKind(request) == CpgMessages.FIRST_PART) {
            final int wholeBytes = CpgMessages.wholeBytes(request);
            if (wholeBytes < 0 || wholeBytes > WHOLE_MAX_BYTES) {
                return ClientError.TOO_BIG;
            }
            whole = new byte[wholeBytes];
            filled = 0;
        }
        if (part == null || whole == null || part.length > whole.length - filled) {
            whole = null;
            return ClientError.INVALID_PARAM;
        }
        System.arraycopy(part, 0, whole, filled, part.length);
        filled += part.length;
        return ClientError.OK;
    }

    /** Returns the message when it is complete, and only once; else null. */
    public byte[] take() {
        if (whole == null || filled < whole.length) {
            return null;
        }
        final byte[] complete = whole;
        whole = null;
        return complete;
    }
}
