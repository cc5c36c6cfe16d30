/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import org.agrona.concurrent.UnsafeBuffer;

/** A file of a ring, kept in the memory of the test. */
final class HeapFile implements SharedRing.Memory, SharedRing.Semaphore {

    final UnsafeBuffer content;
    private boolean isTruncated;

    HeapFile(final int bytes) {
        content = new UnsafeBuffer(new byte[bytes]);
    }

    /** From now on the file is empty. */
    void truncate() {
        isTruncated = true;
    }

    @Override
    public boolean read(final int from, final UnsafeBuffer target, final int at, final int length) {
        if (!isTruncated) {
            content.getBytes(from, target, at, length);
        }
        return !isTruncated;
    }

    @Override
    public boolean write(final int to, final UnsafeBuffer source, final int at, final int length) {
        if (!isTruncated) {
            content.putBytes(to, source, at, length);
        }
        return !isTruncated;
    }

    /** The semaphore in a header. */
    @Override
    public boolean add(final int count) {
        content.putInt(SharedRing.SEMAPHORE_OFFSET, content.getInt(SharedRing.SEMAPHORE_OFFSET) + count);
        return !isTruncated;
    }
}
