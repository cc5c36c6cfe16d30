/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.Change;
import io.totemic.map.core.Condition;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Stored;
import io.totemic.payload.SerializedPayloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts the entries of a map between the types of the application and bytes. Arrays are copied on their way from and
 * to a codec of the application, which may keep or return them.
 *
 * @param hasSpellings whether older builds may have written equal keys as different bytes
 */
record EntryCodec<K, V>(PayloadCodec<K> keys, PayloadCodec<V> values, boolean hasSpellings) {
    EncodedKey key(final K key) {
        if (keys instanceof SerializedPayloads<K> own) {
            final byte[] bytes = own.encodeKey(key);
            if (!hasSpellings && key instanceof String) {
                return new EncodedKey(Bytes.of(bytes), null, null, false);
            }

            return new EncodedKey(
                    Bytes.of(bytes),
                    own.configuredKey(key, bytes).map(Bytes::of).orElse(null),
                    own.formerKey(key, bytes).map(Bytes::of).orElse(null),
                    false);
        }
        return new EncodedKey(encode(keys, key), null, null, false);
    }

    K key(final Bytes key) {
        return decode(keys, key);
    }

    /** Empty if this node cannot read the key. */
    Optional<K> readableKey(final Bytes key) {
        try {
            return Optional.ofNullable(key(key));
        } catch (final RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    V value(final Stored stored) {
        return decode(values, stored.value());
    }

    Entry<V> entry(final Stored stored) {
        return new Entry<>(value(stored), stored.version());
    }

    /** The value of an entry that a change has just replaced or removed; null if there was none. */
    V formerValue(final Stored former) {
        try {
            return former == null ? null : value(former);
        } catch (final UnreadableMessageException e) {
            throw new UnreadableMessageException(
                    "the change was made, but the former value cannot be returned: " + e.getMessage(), e);
        }
    }

    /** The same state, in which entries are found however their keys are spelled. */
    MapState indexed(final MapState state) {
        return hasSpellings ? state.indexedBy(this::respell) : state;
    }

    private Bytes respell(final Bytes stored) {
        try {
            return Bytes.of(((SerializedPayloads<K>) keys).respell(stored.content()));
        } catch (final RuntimeException | LinkageError | StackOverflowError noKeyOfThisNode) {
            // This runs on the replica, which must apply the write whatever the classes of the application do.
            return stored;
        }
    }

    EncodedWrites encode(final List<Write<K, V>> writes) {
        final List<Change> changes = new ArrayList<>(writes.size());
        final List<EncodedKey> encoded = new ArrayList<>(writes.size());
        for (final Write<K, V> write : writes) {
            final EncodedKey key = key(write.key());
            encoded.add(key);
            changes.add(change(key, write));
        }
        return new EncodedWrites(changes, encoded, false, true);
    }

    /** One change, for a key that has been encoded before. */
    Change change(final EncodedKey key, final Write<K, V> write) {
        return new Change(
                key.bytes(),
                write.condition(),
                write.action(),
                write.value() == null ? null : encode(values, write.value()),
                write.lifetime().ticks(),
                write.lifetime().isWhileHere());
    }

    /** Writes the value without a lifetime, or removes the entry if the value is null. */
    Change putOrRemove(final EncodedKey key, final V value) {
        return value == null
                ? Change.of(key.bytes(), Condition.ANY, Change.Action.REMOVE, null)
                : Change.of(key.bytes(), Condition.ANY, Change.Action.PUT, encode(values, value));
    }

    static <T> Bytes encode(final PayloadCodec<T> codec, final T value) {
        final byte[] bytes = codec.encode(value);
        return Bytes.of(codec instanceof SerializedPayloads<T> ? bytes : bytes.clone());
    }

    static <T> T decode(final PayloadCodec<T> codec, final Bytes bytes) {
        return codec.decode(
                codec instanceof SerializedPayloads<T>
                        ? bytes.content()
                        : bytes.content().clone());
    }
}
