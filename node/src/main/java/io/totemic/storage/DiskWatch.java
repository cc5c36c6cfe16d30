/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.memory.StateBudget;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Keeps the {@link DiskReserve} of a node at its size, and tells the budget how much room the disk has beside it. */
@InternalApi
public final class DiskWatch {
    /** Enough for the log of the node and its replacement, and for the small files. */
    private static final long RESERVE_LEAST_BYTES = 4L * RecordFiles.LOG_BYTES;

    /** A byte of data takes one in its file, up to a quarter more as waste, and one and a half in the reserve. */
    private static final int DISK_BYTES_PER_BYTE = 3;

    /** The figures of one look. */
    public interface Listener {
        /** {@code roomBytes} is by how much the durable states may still grow; negative if they are too large. */
        void onDisk(long freeBytes, long roomBytes);
    }

    private final DiskReserve reserve;
    private final Supplier<OptionalLong> freeBytes;
    private final StateBudget budget;
    private final Listener listener;
    private volatile boolean isReserveRefused;

    /** {@code freeBytes} asks the file system, and is empty if that does not say. */
    DiskWatch(
            final DiskReserve reserve,
            final Supplier<OptionalLong> freeBytes,
            final StateBudget budget,
            final Listener listener) {
        this.reserve = reserve;
        this.freeBytes = freeBytes;
        this.budget = budget;
        this.listener = listener;
        reserve.onDrawn(this::report);
    }

    /** Room for a new snapshot of each state beside its old file, and for the waste that builds up before that. */
    private long wantedBytes() {
        final long durableBytes = budget.durableBytes();
        return durableBytes == 0 && reserve.heldBytes() == 0 ? 0 : RESERVE_LEAST_BYTES + durableBytes / 2 * 3;
    }

    /** Called about once a second. Blocks. */
    public void look() {
        // First, because a large reserve takes a while to write.
        report();
        final boolean wasRefused = isReserveRefused;
        isReserveRefused = !reserve.keepAt(wantedBytes());
        if (isReserveRefused != wasRefused) {
            report();
        }
    }

    private void report() {
        final long heldBytes = reserve.heldBytes();
        freeBytes.get().ifPresent(free -> {
            // Under a quota, the free space of the file system is not ours.
            final long spareBytes = (isReserveRefused ? 0 : free) + heldBytes - wantedBytes();
            budget.onDisk(spareBytes / DISK_BYTES_PER_BYTE);
            listener.onDisk(free, spareBytes / DISK_BYTES_PER_BYTE);
        });
    }
}
