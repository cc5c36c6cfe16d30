/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.annotation.InternalApi;
import io.totemic.payload.PlainPayloads;
import java.util.Optional;
import java.util.OptionalLong;

/** The values that replicas can add: longs, in the one form that nodes, clients and HTTP give them. */
@InternalApi
public final class Sums {

    /** Why a replica has not made an addition. */
    public static final String REFUSAL = "the entry is no whole number, or the sum does not fit into 64 bits";

    private Sums() {}

    public static Bytes bytesOf(final long number) {
        return Bytes.of(PlainPayloads.ofPrimitive(number));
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
        return PlainPayloads.toPrimitive(value.content())
                .filter(Long.class::isInstance)
                .map(Long.class::cast);
    }
}
