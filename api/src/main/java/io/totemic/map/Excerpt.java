/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a client knows of a map at one moment. Neither map may be modified.
 *
 * @param entries empty for a key that is known to have no entry
 */
@InternalApi
public record Excerpt(Map<Bytes, Optional<Stored>> entries, Map<Span, Excerpt.Part> parts) implements Moment {

    public static final Excerpt NONE = new Excerpt(Map.of(), Map.of());

    /** How many entries a span has, and the first of them. */
    public record Part(int count, SortedMap<Bytes, Stored> first) {}

    /** {@code entry} is null if there is none. */
    public static Excerpt of(final Bytes key, final Stored entry) {
        return new Excerpt(Map.of(key, Optional.ofNullable(entry)), Map.of());
    }

    /** What is known at the moment at which the write of a round was made. */
    public static Excerpt after(final EncodedWrites writes, final Place version) {
        final Map<Bytes, Optional<Stored>> entries = new HashMap<>();
        for (final Change change : writes.changes()) {
            if (change.value() != null || change.action() == Change.Action.REMOVE) {
                entries.put(
                        change.key(),
                        Optional.ofNullable(change.value())
                                .map(value -> new Stored(value, version, Stored.NEVER, null)));
            }
        }
        return new Excerpt(entries, Map.of());
    }

    public boolean covers(final Wanted wanted) {
        return entries.keySet().containsAll(wanted.keys().keySet())
                && wanted.pages().stream().allMatch(page -> has(page.span(), page.limit()));
    }

    private boolean has(final Span span, final int limit) {
        final Part part = parts.get(span);
        return part != null && part.first.size() >= Math.min(limit, part.count);
    }

    /** A key within a page that was fetched needs no request of its own. */
    private Optional<Part> partWith(final Bytes key) {
        return parts.entrySet().stream()
                .filter(each -> each.getKey().contains(key))
                .map(Map.Entry::getValue)
                .filter(part -> part.first.size() == part.count
                        || (!part.first.isEmpty() && key.compareTo(part.first.lastKey()) <= 0))
                .findFirst();
    }

    @Override
    public Stored find(final EncodedKey key) {
        final Optional<Stored> entry = entries.get(key.bytes());
        return entry != null
                ? entry.orElse(null)
                : partWith(key.bytes())
                        .orElseThrow(() -> new Unfetched(Wanted.of(key)))
                        .first
                        .get(key.bytes());
    }

    @Override
    public void require(final List<EncodedKey> keys) {
        final List<EncodedKey> missing = keys.stream()
                .filter(key -> !entries.containsKey(key.bytes())
                        && partWith(key.bytes()).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            throw new Unfetched(Wanted.of(missing, List.of()));
        }
    }

    @Override
    public SortedMap<Bytes, Stored> first(final Span span, final int limit) {
        return Moment.firstOf(partOf(span, limit).first, limit);
    }

    @Override
    public int count(final Bytes prefix) {
        return partOf(Span.of(prefix), 0).count;
    }

    private Part partOf(final Span span, final int limit) {
        if (!has(span, limit)) {
            throw new Unfetched(Wanted.of(span, limit));
        }
        return parts.get(span);
    }
}
