/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnreadableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/** Encodes and decodes the calls of one map within transactions. */
@InternalApi
public sealed class TransactedMap<K, V> implements TransactionalMap<K, V> permits TypedMap {
    final String name;
    final MapStore<K, V> store;

    TransactedMap(final String name, final MapStore<K, V> store) {
        this.name = name;
        this.store = store;
    }

    private Workspace workspaceOf(final Transaction transaction) {
        return Objects.requireNonNull(transaction, "transaction").of(name, store.identity());
    }

    private EncodedKey encode(final K key) {
        Objects.requireNonNull(key, "key");
        return Refusals.encoded(() -> store.codec().key(key));
    }

    @Override
    public Optional<V> get(final Transaction transaction, final K key) {
        return Optional.ofNullable(workspaceOf(transaction).find(encode(key))).map(stored -> decode(key, stored));
    }

    /** A function reads many entries, so its failure must say which one it cannot read. */
    private V decode(final K key, final Stored stored) {
        try {
            return store.codec().value(stored);
        } catch (final UnreadableMessageException e) {
            throw new UnreadableMessageException(
                    "the value of " + key + " in map " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public Map<K, V> getAll(final Transaction transaction, final Collection<? extends K> keys) {
        workspaceOf(transaction).require(keys.stream().map(this::encode).toList());
        final Map<K, V> found = new LinkedHashMap<>();
        keys.forEach(key -> get(transaction, key).ifPresent(value -> found.put(key, value)));
        return found;
    }

    @Override
    public SequencedMap<K, V> readPage(final Transaction transaction, final K prefix, final int limit) {
        return read(transaction, Range.of(prefix, Optional.empty(), limit));
    }

    @Override
    public SequencedMap<K, V> readPage(final Transaction transaction, final K prefix, final K after, final int limit) {
        return read(transaction, Range.after(prefix, after, limit));
    }

    private SequencedMap<K, V> read(final Transaction transaction, final Range<K> range) {
        final EntryCodec<K, V> codec = store.codec();
        final Span span = new Span(
                codec.exactPrefix(range.prefix()),
                range.after().map(key -> encode(key).bytes()).orElse(null),
                null);
        final SequencedMap<K, V> page = new LinkedHashMap<>();
        workspaceOf(transaction).first(span, range.limit()).forEach((key, stored) -> {
            final K decoded = codec.key(key);
            page.put(decoded, decode(decoded, stored));
        });
        return page;
    }

    @Override
    public int countPrefix(final Transaction transaction, final K prefix) {
        return workspaceOf(transaction).count(store.codec().exactPrefix(prefix));
    }

    @Override
    public void put(final Transaction transaction, final K key, final V value) {
        change(transaction, key, Write.put(key, value).keepingTtl());
    }

    @Override
    public void put(final Transaction transaction, final K key, final V value, final Lifetime lifetime) {
        change(transaction, key, Write.put(key, value).withLifetime(lifetime));
    }

    @Override
    public void remove(final Transaction transaction, final K key) {
        change(transaction, key, Write.remove(key));
    }

    private void change(final Transaction transaction, final K key, final Write<K, V> write) {
        final Workspace workspace = workspaceOf(transaction);
        final EncodedKey encoded = encode(key);
        RunningFunctions.requireNoneOn(store.codec(), encoded.bytes());
        workspace.change(encoded, store.codec().changeOver(encoded, write, () -> workspace.find(encoded)));
    }

    @Override
    public void removePrefix(final Transaction transaction, final K prefix) {
        workspaceOf(transaction).removePrefix(store.codec().exactPrefix(prefix));
    }
}
