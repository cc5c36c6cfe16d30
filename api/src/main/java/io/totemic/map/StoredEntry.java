/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import java.util.Map;
import java.util.Objects;

/**
 * An entry of {@link BlockingMap} at one moment. Its key and value are decoded when they are asked for, and {@code
 * setValue} writes to the map.
 */
final class StoredEntry<K, V> implements Map.Entry<K, V> {
    private final BlockingMap<K, V> map;
    private final EntryCodec<K, V> codec;
    private final Bytes bytes;
    private final Stored stored;
    private K key;
    private V value;

    StoredEntry(final BlockingMap<K, V> map, final EntryCodec<K, V> codec, final Bytes bytes, final Stored stored) {
        this.map = map;
        this.codec = codec;
        this.bytes = bytes;
        this.stored = stored;
    }

    /** The key as it is stored. */
    Bytes bytes() {
        return bytes;
    }

    Stored stored() {
        return stored;
    }

    @Override
    public K getKey() {
        key = key == null ? codec.key(bytes) : key;
        return key;
    }

    @Override
    public V getValue() {
        value = value == null ? codec.value(stored) : value;
        return value;
    }

    @Override
    public V setValue(final V newValue) {
        final V former = getValue();
        map.set(getKey(), stored, newValue);
        value = newValue;
        return former;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Map.Entry<?, ?> entry
                && Objects.equals(getKey(), entry.getKey())
                && Objects.equals(getValue(), entry.getValue());
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(getKey()) ^ Objects.hashCode(getValue());
    }

    @Override
    public String toString() {
        return getKey() + "=" + getValue();
    }
}
