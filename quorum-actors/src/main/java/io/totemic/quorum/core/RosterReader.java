/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import java.nio.ByteBuffer;

/**
 * Reads the rosters in the contributions to one ring. Each member contributes two, and they are usually all equal. A
 * repeated roster is therefore decoded once, and its copies are one object, which also makes comparing them cheap.
 */
final class RosterReader {
    private ByteBuffer lastBytes = ByteBuffer.allocate(0);
    private Roster last;

    /** Like {@link RosterCodec#get}. The bytes must not change while this reader is in use. */
    Roster get(final ByteBuffer bytes) {
        final int from = bytes.position();
        final int length = lastBytes.remaining();
        if (last != null && length <= bytes.remaining() && lastBytes.equals(bytes.slice(from, length))) {
            bytes.position(from + length);
        } else {
            last = RosterCodec.get(bytes);
            lastBytes = bytes.slice(from, bytes.position() - from);
        }
        return last;
    }
}
