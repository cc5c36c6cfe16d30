/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.async.LockScope;
import io.totemic.map.data.Change;
import io.totemic.map.data.Fence;
import java.util.List;

/**
 * Changes as they were at their call.
 *
 * @param keys the key of each change
 * @param wantsFormer whether the caller needs the entry that was under the first key
 * @param hasChosenVersions whether the application has named the versions in the conditions, and with them one of the
 *     entries of a key that has several
 * @param session the session of the client that writes; 0 for the node itself
 * @param fence null unless the call carries a fencing token
 * @param scope the locks that the node held at the call
 */
@InternalApi
public record EncodedWrites(
        List<Change> changes,
        List<EncodedKey> keys,
        boolean wantsFormer,
        boolean hasChosenVersions,
        long session,
        Fence fence,
        LockScope scope) {
    /** About the memory that a change needs beside its key and value. */
    private static final int CHANGE_BYTES = 128;

    /** Without a fence, and under no lock. */
    public EncodedWrites(
            final List<Change> changes,
            final List<EncodedKey> keys,
            final boolean wantsFormer,
            final boolean hasChosenVersions,
            final long session) {
        this(changes, keys, wantsFormer, hasChosenVersions, session, null, LockScope.NONE);
    }

    EncodedWrites(
            final List<Change> changes,
            final List<EncodedKey> keys,
            final boolean wantsFormer,
            final boolean hasChosenVersions) {
        this(changes, keys, wantsFormer, hasChosenVersions, 0);
    }

    public static EncodedWrites of(final EncodedKey key, final Change change) {
        return new EncodedWrites(List.of(change), List.of(key), false, false);
    }

    EncodedWrites wantingFormer() {
        return new EncodedWrites(changes, keys, true, hasChosenVersions, session, fence, scope);
    }

    /** The same changes with this fence, or without one if that is null. */
    public EncodedWrites fencedBy(final Fence other) {
        return new EncodedWrites(changes, keys, wantsFormer, hasChosenVersions, session, other, scope);
    }

    public EncodedWrites under(final LockScope locks) {
        return locks.holdings().isEmpty()
                ? this
                : new EncodedWrites(changes, keys, wantsFormer, hasChosenVersions, session, fence, locks);
    }

    public long bytes() {
        long bytes = fence == null ? 0 : CHANGE_BYTES + fence.name().length();
        for (final Change change : changes) {
            bytes += bytesOf(change);
        }
        return bytes;
    }

    public static long bytesOf(final Change change) {
        return (long) CHANGE_BYTES
                + change.key().length()
                + (change.value() == null ? 0 : change.value().length());
    }
}
