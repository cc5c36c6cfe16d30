/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A small block of memory outside the heap, for the arguments of system calls. Freed when the object is garbage
 * collected.
 */
record NativeMemory(UnsafeBuffer buffer) {

    NativeMemory(final int bytes) {
        this(new UnsafeBuffer(ByteBuffer.allocateDirect(bytes)));
    }

    long address() {
        return buffer.addressOffset();
    }
}
