/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.annotation.InternalApi;
import io.totemic.budget.Fill;

/** Sizes as operators read them. */
@InternalApi
public final class Sizes {
    private static final long MEBIBYTE = 1 << 20;

    private Sizes() {}

    /** Such as "51.5 of 64 MiB", or "12 KiB of 64 MiB" for a size that would round to nothing. */
    public static String of(final long bytes, final long limitBytes) {
        return bytes > 0 && bytes < MEBIBYTE && limitBytes >= MEBIBYTE
                ? Fill.of(bytes) + " of " + Fill.of(limitBytes)
                : Fill.of(bytes, limitBytes);
    }
}
