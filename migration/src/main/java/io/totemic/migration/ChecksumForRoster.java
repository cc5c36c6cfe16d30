/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * {@code roster_N} from format 1 of release 0.2 to format 2. Format 1 is the record as it is on the wire, whose header
 * has its length and two gaps of zeros. Format and checksum fill these.
 */
final class ChecksumForRoster implements Step {
    private static final int FORMAT_OFFSET = 4;
    private static final int SIZE_OFFSET = 8;
    private static final int CHECKSUM_OFFSET = 12;
    private static final int HEADER_BYTES = 16;

    @Override
    public Optional<byte[]> apply(final String name, final byte[] content) {
        if (!name.startsWith("roster_") || content.length < HEADER_BYTES) {
            return Optional.empty();
        }
        final ByteBuffer buffer = ByteBuffer.wrap(content.clone()).order(ByteOrder.LITTLE_ENDIAN);
        if (buffer.getInt(FORMAT_OFFSET) != 0
                || buffer.getInt(CHECKSUM_OFFSET) != 0
                || buffer.getInt(SIZE_OFFSET) != content.length) {
            return Optional.empty();
        }
        buffer.putInt(FORMAT_OFFSET, 2);
        return Optional.of(buffer.putInt(CHECKSUM_OFFSET, Step.checksum(name, buffer.array(), content.length))
                .array());
    }
}
