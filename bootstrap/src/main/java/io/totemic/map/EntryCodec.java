/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.Change;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Stored;
import io.totemic.payload.SerializedPayloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Converts the entries of a map between the types of the application and bytes. Arrays are copied on their way from and
 * to a codec of the application, which may keep or return them.
 */
record EntryCodec<K, V>(PayloadCodec<K> keys, PayloadCodec<V> values) {
    /** The bytes of a key, and the other ones under which it may be stored; null if there are none. */
    record Key(Bytes bytes, Bytes former) {
        Optional<Stored> in(final MapState state) {
            return (former == null ? Optional.of(bytes) : present(state, bytes, former))
                    .map(key -> state.entries().get(key));
        }
    }

    /** Under which of the two there is an entry. The former bytes go first, because all builds find those. */
    static Optional<Bytes> present(final MapState state, final Bytes bytes, final Bytes former) {
        return Stream.of(former, bytes)
                .filter(key -> state.entries().containsKey(key))
                .findFirst();
    }

    Key key(final K key) {
        if (keys instanceof SerializedPayloads<K> own) {
            final byte[] bytes = own.encodeKey(key);
            return new Key(
                    Bytes.of(bytes), own.formerKey(key, bytes).map(Bytes::of).orElse(null));
        }
        return new Key(encode(keys, key), null);
    }

    K key(final Bytes key) {
        return decode(keys, key);
    }

    Entry<V> entry(final Stored stored) {
        return new Entry<>(decode(values, stored.value()), stored.version());
    }

    EncodedWrites encode(final List<Write<K, V>> writes) {
        return encode(writes, this::key);
    }

    /** The same, for keys that may have been encoded before. */
    EncodedWrites encode(final List<Write<K, V>> writes, final Function<K, Key> keyOf) {
        final List<Change> changes = new ArrayList<>(writes.size());
        final SortedMap<Integer, Bytes> formerKeys = new TreeMap<>();
        for (final Write<K, V> write : writes) {
            final Key key = keyOf.apply(write.key());
            if (key.former != null) {
                formerKeys.put(changes.size(), key.former);
            }
            changes.add(new Change(
                    key.bytes,
                    write.condition(),
                    write.action(),
                    write.value() == null ? null : encode(values, write.value()),
                    write.lifetime().ticks(),
                    write.lifetime().isWhileHere()));
        }
        return new EncodedWrites(changes, formerKeys);
    }

    private static <T> Bytes encode(final PayloadCodec<T> codec, final T value) {
        final byte[] bytes = codec.encode(value);
        return Bytes.of(codec instanceof SerializedPayloads<T> ? bytes : bytes.clone());
    }

    private static <T> T decode(final PayloadCodec<T> codec, final Bytes bytes) {
        return codec.decode(
                codec instanceof SerializedPayloads<T>
                        ? bytes.content()
                        : bytes.content().clone());
    }
}
