/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapContent;
import io.totemic.payload.KeyShape;

/**
 * What is known of the type of a key.
 *
 * @param fixedDepth down to which {@linkplain KeyShape depth} all keys of its class have the same fields
 * @param codec null if the key has come from a client, whose classes the node does not have
 */
@InternalApi
public record KeyType(int fixedDepth, EntryCodec<?, ?> codec) {

    /** Only the bytes of the key are known. */
    public static final KeyType UNKNOWN = new KeyType(0, null);

    /** Whether a key of this type certainly leads to the entry under these bytes. */
    boolean reaches(final Bytes stored, final MapContent state) {
        try {
            return codec != null && isWrittenBy(codec, stored, state);
        } catch (final RuntimeException | LinkageError | StackOverflowError noKeyOfThisType) {
            return false;
        }
    }

    private static <K> boolean isWrittenBy(final EntryCodec<K, ?> codec, final Bytes stored, final MapContent state) {
        final EncodedKey key = codec.key(codec.key(stored));
        return key.known().anyMatch(stored::equals) || key.bytes().equals(wholeKeyOf(stored, state));
    }

    /**
     * The canonical bytes of a stored key, unless they have more fields. The index takes a missing field for a null
     * that was left out, but more likely the class has gained it, and the entry belongs to a key with any value there.
     */
    static Bytes wholeKeyOf(final Bytes stored, final MapContent state) {
        final Bytes canonical = state.spellings().canonicalOf(stored);
        return canonical.equals(stored) || fieldCountOf(canonical) > fieldCountOf(stored) ? stored : canonical;
    }

    private static int fieldCountOf(final Bytes key) {
        return KeyShape.of(key.content()).map(KeyShape::fieldCount).orElse(0);
    }
}
