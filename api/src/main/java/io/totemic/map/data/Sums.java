/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.annotation.InternalApi;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.OptionalLong;

/** The values that replicas can add: longs, in the one form that nodes, clients and HTTP give them. */
@InternalApi
public final class Sums {

    /** Why a replica has not made an addition. */
    public static final String REFUSAL = "the entry is no whole number, or the sum does not fit into 64 bits";

    /** A payload from the serializer that Pekko has for longs, without a manifest. The number follows. */
    private static final Bytes HEADER = Bytes.of(new byte[] {2, 0, 0, 0, 18, 0, 0});

    private static final int BYTES = HEADER.length() + Long.BYTES;

    private Sums() {}

    public static Bytes bytesOf(final long number) {
        return Bytes.of(ByteBuffer.allocate(BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(HEADER.content())
                .putLong(number)
                .array());
    }

    /** The sum of an entry, or of 0 if that is null, and an addend. Empty if either is no long, or the sum is none. */
    public static OptionalLong of(final Stored entry, final Bytes addend) {
        final Optional<Long> former = entry == null ? Optional.of(0L) : longIn(entry.value());
        final Optional<Long> delta = longIn(addend);
        try {
            return former.isPresent() && delta.isPresent()
                    ? OptionalLong.of(Math.addExact(former.get(), delta.get()))
                    : OptionalLong.empty();
        } catch (final ArithmeticException overflow) {
            return OptionalLong.empty();
        }
    }

    private static Optional<Long> longIn(final Bytes value) {
        return value.length() == BYTES && value.startsWith(HEADER)
                ? Optional.of(ByteBuffer.wrap(value.content())
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong(HEADER.length()))
                : Optional.empty();
    }
}
