/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The keys that begin with a prefix, or a part of them.
 *
 * @param after null, or the span has only greater keys
 * @param through null, or the span has no greater key
 */
public record Span(Bytes prefix, Bytes after, Bytes through) {

    public static final Span ALL = of(Bytes.of(new byte[0]));

    public static Span of(final Bytes prefix) {
        return new Span(prefix, null, null);
    }

    public static Span ofOne(final Bytes key) {
        return new Span(key, null, key);
    }

    public boolean contains(final Bytes key) {
        return key.startsWith(prefix)
                && (after == null || key.compareTo(after) > 0)
                && (through == null || key.compareTo(through) <= 0);
    }

    /** No key of the span is less than this one. */
    public Bytes least() {
        return after == null || after.compareTo(prefix) < 0 ? prefix : after.next();
    }

    public boolean overlaps(final Span other) {
        return (contains(other.least()) && other.contains(other.least()))
                || (contains(least()) && other.contains(least()));
    }

    /** Whether this span has all keys of the other. It may miss that for a span with other ends. */
    boolean covers(final Span other) {
        return equals(other) || (after == null && through == null && other.prefix.startsWith(prefix));
    }

    /** A view of the entries in this span. */
    public <T> SortedMap<Bytes, T> in(final SortedMap<Bytes, T> entries) {
        final Bytes least = least();
        if (!contains(least)) {
            return Collections.emptySortedMap();
        }
        return Stream.concat(
                        prefix.endOfPrefix().stream(),
                        Stream.ofNullable(through).map(Bytes::next))
                .min(Comparator.naturalOrder())
                .map(end -> entries.subMap(least, end))
                .orElseGet(() -> entries.tailMap(least));
    }

    /** The length of the keys that describe this span. */
    public int bytes() {
        return prefix.length() + (after == null ? 0 : after.length()) + (through == null ? 0 : through.length());
    }
}
