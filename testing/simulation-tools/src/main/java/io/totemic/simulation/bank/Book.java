/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.map.SharedMap;
import io.totemic.map.SharedStore;
import io.totemic.map.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** One map of the store, which records each call in the run that makes it. */
final class Book<V> {
    /** A run while its function is under way. */
    record Session(Transaction transaction, Run run) {}

    private final SharedMap<String, V> map;
    private final String section;

    Book(final SharedStore store, final String name, final Class<V> values) {
        map = store.map(name, String.class, values);
        section = name + "/";
    }

    Optional<V> get(final Session in, final String key) {
        final Optional<V> value = map.get(in.transaction, key);
        in.run.add(new Access.Get(section + key, value.orElse(null)));
        return value;
    }

    Map<String, V> getAll(final Session in, final List<String> keys) {
        final Map<String, V> values = map.getAll(in.transaction, keys);
        keys.forEach(key -> in.run.add(new Access.Get(section + key, values.get(key))));
        return values;
    }

    /** {@code after} is empty for the first page. */
    SequencedMap<String, V> page(final Session in, final String prefix, final String after, final int limit) {
        final SequencedMap<String, V> page = after.isEmpty()
                ? map.readPage(in.transaction, prefix, limit)
                : map.readPage(in.transaction, prefix, after, limit);
        final SequencedMap<String, Object> found = new LinkedHashMap<>();
        page.forEach((key, value) -> found.put(section + key, value));
        in.run.add(new Access.Page(section + prefix, after.isEmpty() ? "" : section + after, limit, found));
        return page;
    }

    /** Reads page after page. */
    SequencedMap<String, V> all(final Session in, final String prefix, final int pageSize) {
        final SequencedMap<String, V> all = new LinkedHashMap<>();
        SequencedMap<String, V> page;
        do {
            page = page(in, prefix, all.isEmpty() ? "" : all.lastEntry().getKey(), pageSize);
            all.putAll(page);
        } while (page.size() == pageSize);
        return all;
    }

    int count(final Session in, final String prefix) {
        final int count = map.countPrefix(in.transaction, prefix);
        in.run.add(new Access.Count(section + prefix, count));
        return count;
    }

    void put(final Session in, final String key, final V value) {
        map.put(in.transaction, key, value);
        in.run.add(new Access.Put(section + key, value));
    }

    void remove(final Session in, final String key) {
        map.remove(in.transaction, key);
        in.run.add(new Access.Put(section + key, null));
    }

    void removePrefix(final Session in, final String prefix) {
        map.removePrefix(in.transaction, prefix);
        in.run.add(new Access.RemovePrefix(section + prefix));
    }
}
