/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import java.util.Objects;
import java.util.Optional;

/** The first entries whose keys begin with a prefix, and come after a key if one is given. */
@InternalApi
public record Range<K>(K prefix, Optional<K> after, int limit) {

    static <K> Range<K> after(final K prefix, final K after, final int limit) {
        return of(prefix, Optional.of(Objects.requireNonNull(after, "after; leave it out for the first page")), limit);
    }

    /** Checks what a caller has asked for. */
    static <K> Range<K> of(final K prefix, final Optional<K> after, final int limit) {
        final var _ = EntryCodec.textOf(prefix);
        if (limit < 1) {
            throw new IllegalArgumentException("the limit of a page is " + limit + ", must be at least 1");
        }
        return new Range<>(prefix, after, limit);
    }
}
