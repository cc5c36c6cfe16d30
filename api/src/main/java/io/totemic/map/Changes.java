/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Difference;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * What brings a copy of the entries with a prefix up to date; see {@link SharedMap#watchChanges}. It never changes.
 *
 * <p>Methods that decode values throw {@link io.totemic.UnreadableMessageException} if this process cannot read one.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class Changes<K, V> {
    private final boolean isWhole;
    private final Place place;
    private final EntryCodec<K, V> codec;
    private final Map<K, Stored> written = new LinkedHashMap<>();
    private final Set<K> removed = new LinkedHashSet<>();

    /** Takes those of the {@code changed} keys that have the prefix. One that has no entry was removed. */
    @InternalApi
    public Changes(
            final Difference changed,
            final Map<Bytes, Stored> entries,
            final Place place,
            final K prefix,
            final EntryCodec<K, V> codec) {
        this.place = place;
        this.codec = codec;
        isWhole = changed.isWhole();
        final String text = EntryCodec.textOf(prefix);
        changed.keys()
                .forEach(bytes -> codec.readableKey(bytes)
                        .filter(key -> key instanceof String found && found.startsWith(text))
                        .ifPresent(key -> note(key, entries.get(bytes))));
    }

    private Changes(final boolean isWhole, final Place place, final EntryCodec<K, V> codec) {
        this.isWhole = isWhole;
        this.place = place;
        this.codec = codec;
    }

    /** The same changes with other types. */
    <L, W> Changes<L, W> as(final Function<K, L> keys, final EntryCodec<L, W> other) {
        final Changes<L, W> changes = new Changes<>(isWhole, place, other);
        written.forEach((key, stored) -> changes.written.put(keys.apply(key), stored));
        removed.forEach(key -> changes.removed.add(keys.apply(key)));
        return changes;
    }

    private void note(final K key, final Stored stored) {
        if (stored == null) {
            removed.add(key);
        } else {
            written.put(key, stored);
        }
    }

    /** Whether {@link #written} has all entries with the prefix, so that any other key of the copy was removed. */
    public boolean isWhole() {
        return isWhole;
    }

    /** The keys that were written, with their latest values. */
    public Map<K, V> written() {
        return decoded(codec::value);
    }

    /** The same with the versions of the entries. */
    public Map<K, Entry<V>> writtenEntries() {
        return decoded(codec::entry);
    }

    private <T> Map<K, T> decoded(final Function<Stored, T> decode) {
        final Map<K, T> copy = new LinkedHashMap<>();
        written.forEach((key, stored) -> copy.put(key, decode.apply(stored)));
        return copy;
    }

    /** The keys that were removed. The copy may never have had one that was also written since the last call. */
    public Set<K> removed() {
        return Collections.unmodifiableSet(removed);
    }

    /** The place at which the map equals the copy with these changes. A later watch of this prefix can begin there. */
    public Place place() {
        return place;
    }

    /** Whether a copy stays as it is. */
    @InternalApi
    public boolean isEmpty() {
        return !isWhole && written.isEmpty() && removed.isEmpty();
    }

    /** The entries that were written, without decoding their values. */
    @InternalApi
    public Map<K, Stored> stored() {
        return Collections.unmodifiableMap(written);
    }

    @Override
    public String toString() {
        return (isWhole
                        ? "all " + written.size() + " entries"
                        : written.size() + " written, " + removed.size() + " removed")
                + " at " + place;
    }
}
