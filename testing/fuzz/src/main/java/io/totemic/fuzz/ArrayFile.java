/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.ipc.core.SharedRing;
import org.agrona.concurrent.UnsafeBuffer;

/** A file of a shared ring that no other process maps. The header file also has the semaphore. */
final class ArrayFile implements SharedRing.Memory, SharedRing.Semaphore {

    private final UnsafeBuffer content;

    ArrayFile(final int bytes) {
        content = new UnsafeBuffer(new byte[bytes]);
    }

    /** Sets all bytes to 0. */
    void clear() {
        content.setMemory(0, content.capacity(), (byte) 0);
    }

    /** Writes bytes at {@code to}, as far as they fit. */
    void put(final int to, final byte[] source, final int from, final int length) {
        content.putBytes(to, source, from, Math.min(length, content.capacity() - to));
    }

    @Override
    public boolean read(final int from, final UnsafeBuffer target, final int at, final int length) {
        content.getBytes(from, target, at, length);
        return true;
    }

    @Override
    public boolean write(final int to, final UnsafeBuffer source, final int at, final int length) {
        content.putBytes(to, source, at, length);
        return true;
    }

    @Override
    public boolean add(final int count) {
        content.putInt(SharedRing.SEMAPHORE_OFFSET, content.getInt(SharedRing.SEMAPHORE_OFFSET) + count);
        return true;
    }
}
