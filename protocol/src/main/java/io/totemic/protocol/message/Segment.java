/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import java.util.Arrays;
import java.util.Objects;

/**
 * Some bytes of a transfer, from its source to its target.
 *
 * @param number that of the {@link Fetch} that it answers; 0 if it only announces that more bytes are ready
 * @param readyBytes how many bytes the source has made so far; {@link #UNKNOWN} if it has no such transfer
 * @param totalBytes how many there will be; {@link #UNKNOWN} until the source knows
 * @param bytes must not be modified
 */
public record Segment(TransferId id, int number, int offset, int readyBytes, int totalBytes, byte[] bytes)
        implements TotemMessage {

    /** In place of a number of bytes. */
    public static final int UNKNOWN = -1;

    @Override
    public boolean equals(final Object other) {
        return other instanceof Segment that
                && id.equals(that.id)
                && number == that.number
                && offset == that.offset
                && readyBytes == that.readyBytes
                && totalBytes == that.totalBytes
                && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, number, offset);
    }
}
