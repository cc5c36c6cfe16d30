/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

/**
 * The changes that a subscriber wants to be notified of, with the flags of cmap_track_add(3).
 *
 * @param key the key, or with {@link #PREFIX} the prefix of all keys, which may be empty
 * @param flags the events
 */
public record CmapTracker(String key, int flags) {

    public static final int DELETE = 1;
    public static final int MODIFY = 2;
    public static final int ADD = 4;
    public static final int PREFIX = 8;

    private static final int EVENTS = DELETE | MODIFY | ADD;

    /** Whether the flags exist, and the key is valid. */
    public boolean isSane() {
        return (flags & ~(EVENTS | PREFIX)) == 0 && (isPrefix() || CmapStore.isKey(key));
    }

    /** Whether {@code key} is a prefix. */
    public boolean isPrefix() {
        return (flags & PREFIX) != 0;
    }

    /** Whether the subscriber is notified of {@code event}. */
    public boolean wants(final int event) {
        return (flags & event) != 0;
    }

    /** Whether the subscriber is notified of this change. */
    public boolean wants(final CmapChange change) {
        return wants(change.event()) && (isPrefix() ? change.key().startsWith(key) : key.equals(change.key()));
    }
}
