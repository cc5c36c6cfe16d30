/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.replicated.Place;
import java.util.Collection;
import java.util.Comparator;

/**
 * What must be in a span so that a write is made. A put raises the newest version there, and a removal without a put
 * lowers the count. So these two numbers are enough to tell that a span is as it was read.
 *
 * @param newest the greatest version among its entries; null if only their number matters
 */
public record RangeCondition(Span span, int count, Place newest) {

    /** The span has these entries and no others. */
    public static RangeCondition ofEntries(final Span span, final Collection<Stored> entries) {
        return new RangeCondition(
                span,
                entries.size(),
                entries.stream()
                        .map(Stored::version)
                        .max(Comparator.naturalOrder())
                        .orElse(null));
    }
}
