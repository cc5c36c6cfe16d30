/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.data;

import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An event as replicas hold it. Its key is UTF-8, and its age counts from the end of {@code tick}. */
public record StoredEvent(Place place, Bytes key, Bytes value, long tick) {
    /** About the memory of an event beside its key and value. Retention depends on it, so it must never change. */
    public static final int OVERHEAD_BYTES = 200;

    public static final int KEY_BYTES_MAX = 1024;
    public static final int VALUE_BYTES_MAX = 1024 * 1024;

    /** Encodes a key or a prefix, or throws {@code IllegalArgumentException}. */
    public static Bytes keyOf(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > KEY_BYTES_MAX || !new String(bytes, StandardCharsets.UTF_8).equals(text)) {
            throw new IllegalArgumentException(
                    "a key or prefix must have at most " + KEY_BYTES_MAX + " bytes of valid UTF-8");
        }
        return Bytes.of(bytes);
    }

    public static String textOf(final Bytes key) {
        return new String(key.content(), StandardCharsets.UTF_8);
    }

    public long bytes() {
        return (long) OVERHEAD_BYTES + key.length() + value.length();
    }

    public boolean hasPrefix(final Bytes prefix) {
        final int length = prefix.length();
        return length <= key.length() && Arrays.equals(key.content(), 0, length, prefix.content(), 0, length);
    }
}
