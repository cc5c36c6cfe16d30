/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.Stored;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The bytes under which a key may be stored. Source: {@code docs/decisions/0097-other-spellings-of-keys.md}.
 *
 * @param bytes the canonical ones
 * @param configured those that release 0.3 has stored, with the application's mapper settings; null if the same
 * @param former those that releases 0.1 and 0.2 have stored; null if they are the same
 * @param isExact whether this stands for the one entry under {@code bytes}, however those are spelled
 * @param type null if a codec of the application has written the bytes
 */
@InternalApi
public record EncodedKey(Bytes bytes, Bytes configured, Bytes former, boolean isExact, KeyType type) {
    /** For a key of which only the bytes are known. */
    public EncodedKey(final Bytes bytes, final Bytes configured, final Bytes former, final boolean isExact) {
        this(bytes, configured, former, isExact, KeyType.UNKNOWN);
    }

    /** The same key for a node of release 0.6, which refuses a key that tells of its type. */
    @MixedWith(Level.V0_6)
    public EncodedKey untyped() {
        return new EncodedKey(bytes, configured, former, isExact);
    }

    /** For the entry under these bytes. */
    public static EncodedKey exactly(final Bytes stored) {
        return new EncodedKey(stored, null, null, true);
    }

    /** The spellings that this node can compute. */
    public Stream<Bytes> known() {
        return Stream.of(bytes, configured, former).filter(Objects::nonNull).distinct();
    }

    /** Whether only the canonical bytes can matter in this state. */
    public boolean isPlainIn(final MapContent state) {
        return isExact
                || (configured == null
                        && former == null
                        && state.spellings().othersOf(bytes).isEmpty());
    }

    /** The bytes under which the key has entries, the latest entry first. Usually there is at most one. */
    public List<Bytes> storedIn(final MapContent state) {
        return (isExact ? known() : Stream.concat(known(), state.spellings().othersOf(bytes).stream()))
                .distinct()
                .filter(key -> state.entries().containsKey(key))
                .sorted(Comparator.comparing(
                                (Bytes key) -> state.entries().get(key).version(), Comparator.reverseOrder())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** The entry of the key; the latest one if it has several. */
    public Optional<Stored> in(final MapContent state) {
        return isPlainIn(state)
                ? Optional.ofNullable(state.entries().get(bytes))
                : storedIn(state).stream()
                        .findFirst()
                        .map(key -> state.entries().get(key));
    }
}
