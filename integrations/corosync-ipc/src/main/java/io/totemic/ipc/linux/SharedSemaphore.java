/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import io.totemic.ipc.core.SharedRing;

/**
 * A semaphore of the GNU C library in memory that is shared with another process. The kernel changes its count: if the
 * other process has truncated the file, the system call fails, while a direct access would crash the JVM.
 */
public final class SharedSemaphore implements SharedRing.Semaphore {

    private static final int WAKE_AND_CHANGE = 5;
    private static final int ADD = 1 << 28;
    private static final int ADDEND_SHIFT = 12;
    private static final int ADDEND_MASK = 0xFFF;
    private static final long CALL = System.getProperty("os.arch").equals("amd64") ? 202 : 98;

    private final long address;

    /** The semaphore whose count is at {@code address}. */
    SharedSemaphore(final long address) {
        this.address = address;
    }

    @Override
    public boolean add(final int count) {
        final int change = ADD | (count & ADDEND_MASK) << ADDEND_SHIFT;
        return LibC.syscall(CALL, address, WAKE_AND_CHANGE, Math.max(0, count), 0, address, change) >= 0;
    }
}
