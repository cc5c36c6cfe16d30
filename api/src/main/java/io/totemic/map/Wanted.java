/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Span;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What functions need of a {@link Moment}. Neither collection may be modified. */
@InternalApi
public record Wanted(Map<Bytes, EncodedKey> keys, Set<Wanted.Page> pages) {

    static final Wanted NONE = new Wanted(Map.of(), Set.of());

    /** Asks only for the number of all entries, but reaches each key. */
    static final Wanted ALL = of(Span.ALL, 0);

    /** The first entries of a span, and how many it has. */
    public record Page(Span span, int limit) {}

    static Wanted of(final Collection<EncodedKey> keys, final Collection<Page> pages) {
        final Map<Bytes, EncodedKey> byBytes = new LinkedHashMap<>();
        keys.forEach(key -> byBytes.put(key.bytes(), key));
        return new Wanted(byBytes, new LinkedHashSet<>(pages));
    }

    static Wanted of(final EncodedKey key) {
        return new Wanted(Map.of(key.bytes(), key), Set.of());
    }

    static Wanted of(final Span span, final int limit) {
        return new Wanted(Map.of(), Set.of(new Page(span, limit)));
    }

    static Wanted ofAll(final List<Wanted> parts) {
        return of(
                parts.stream().flatMap(part -> part.keys.values().stream()).toList(),
                parts.stream().flatMap(part -> part.pages.stream()).toList());
    }

    public Reach reach() {
        return new Reach(keys.keySet(), pages.stream().map(Page::span).toList());
    }
}
