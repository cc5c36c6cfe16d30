/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * {@code ringid_N}, {@code ev_tracking} and {@code keys} from format 1 to 2. Format 1 is the content alone, as releases
 * 0.1 and 0.2 write it, and Corosync too. Format and checksum are appended as little-endian u32.
 */
final class ChecksumForNumbers implements Step {
    @Override
    public Optional<byte[]> apply(final String name, final byte[] content) {
        if (!isOld(name, content.length)) {
            return Optional.empty();
        }
        final ByteBuffer buffer = ByteBuffer.allocate(content.length + 2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(content)
                .putInt(2);
        return Optional.of(buffer.putInt(Step.checksum(name, buffer.array(), buffer.position()))
                .array());
    }

    /** Other files of this layout have always had a checksum, so one without it was cut short. */
    private static boolean isOld(final String name, final int lengthBytes) {
        return (name.startsWith("ringid_") && lengthBytes == Long.BYTES)
                || (name.equals("ev_tracking") && lengthBytes == Integer.BYTES)
                || (name.equals("keys") && lengthBytes == Long.BYTES + 2 * Short.BYTES);
    }
}
