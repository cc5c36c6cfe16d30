/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One read of a function with its result, or one write. A key begins with the name of its map. */
sealed interface Access {

    /** What a function has seen. */
    sealed interface Read extends Access {
        /** Whether these entries give this result, if any of the {@code pending} writes may have been made on them. */
        boolean fits(SortedMap<String, Object> entries, List<Write> pending);

        /** The part of these entries that is read. */
        Object partOf(SortedMap<String, Object> entries);
    }

    /** What a function has changed. */
    sealed interface Write extends Access {
        void applyTo(SortedMap<String, Object> entries);

        /** Whether the key has this value afterwards, whatever it had before. Null stands for no entry. */
        boolean leaves(String key, Object value);
    }

    /** {@code value} is null if there was no entry. */
    record Get(String key, Object value) implements Read {
        @Override
        public boolean fits(final SortedMap<String, Object> entries, final List<Write> pending) {
            return Objects.equals(entries.get(key), value)
                    || pending.stream().anyMatch(write -> write.leaves(key, value));
        }

        @Override
        public Object partOf(final SortedMap<String, Object> entries) {
            return entries.getOrDefault(key, "no entry");
        }
    }

    /** {@code after} is empty for the first page. */
    record Page(String prefix, String after, int limit, SequencedMap<String, Object> found) implements Read {
        @Override
        public boolean fits(final SortedMap<String, Object> entries, final List<Write> pending) {
            final List<String> keys = List.copyOf(found.keySet());
            return keys.size() <= limit
                    && keys.equals(keys.stream().filter(this::covers).sorted().toList())
                    && Stream.concat(keys.stream(), partOf(entries).keySet().stream())
                            .allMatch(key -> new Get(key, found.get(key)).fits(entries, pending));
        }

        /** A full page says nothing of the keys after it. */
        private boolean covers(final String key) {
            return key.startsWith(prefix)
                    && key.compareTo(after) > 0
                    && (found.size() < limit || key.compareTo(found.lastEntry().getKey()) <= 0);
        }

        @Override
        public SortedMap<String, Object> partOf(final SortedMap<String, Object> entries) {
            final SortedMap<String, Object> part = new TreeMap<>(startingWith(prefix, entries));
            part.keySet().removeIf(key -> !covers(key));
            return part;
        }
    }

    record Count(String prefix, int count) implements Read {
        @Override
        public boolean fits(final SortedMap<String, Object> entries, final List<Write> pending) {
            final SortedMap<String, Object> part = startingWith(prefix, entries);
            final long certain = part.keySet().stream()
                    .filter(key -> pending.stream().noneMatch(write -> write.leaves(key, null)))
                    .count();
            final long added = pending.stream()
                    .flatMap(write ->
                            write instanceof Put put && put.value != null ? Stream.of(put.key) : Stream.empty())
                    .filter(key -> key.startsWith(prefix) && !part.containsKey(key))
                    .distinct()
                    .count();
            return certain <= count && count <= part.size() + added;
        }

        @Override
        public Object partOf(final SortedMap<String, Object> entries) {
            return startingWith(prefix, entries).keySet();
        }
    }

    /** A {@code value} of null removes the entry. */
    record Put(String key, Object value) implements Write {
        @Override
        public void applyTo(final SortedMap<String, Object> entries) {
            entries.compute(key, (same, before) -> value);
        }

        @Override
        public boolean leaves(final String other, final Object left) {
            return key.equals(other) && Objects.equals(value, left);
        }
    }

    record RemovePrefix(String prefix) implements Write {
        @Override
        public void applyTo(final SortedMap<String, Object> entries) {
            startingWith(prefix, entries).clear();
        }

        @Override
        public boolean leaves(final String key, final Object value) {
            return value == null && key.startsWith(prefix);
        }
    }

    private static SortedMap<String, Object> startingWith(
            final String prefix, final SortedMap<String, Object> entries) {
        return entries.subMap(prefix, prefix + Character.MAX_VALUE);
    }
}
