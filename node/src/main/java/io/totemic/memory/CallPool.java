/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import io.totemic.memory.core.Padding;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** The memory for the pending calls of all maps and lock tables of a node. Safe from any thread. */
@InternalApi
public final class CallPool {
    /** A pool that is never full. */
    public static CallPool unlimited() {
        return new CallPool(() -> Long.MAX_VALUE, padding -> 0);
    }

    /** About the memory that a call needs beside its keys and values. */
    private static final long CALL_BYTES = 850;

    /** A service whose pending calls are within this size is not refused because of other services. */
    private static final long RESERVE_BYTES = 32 * 1024;

    private final LongSupplier bytesMax;
    private final ToLongFunction<Padding> paddingBytes;
    private final AtomicLong bytes = new AtomicLong();

    CallPool(final LongSupplier bytesMax, final ToLongFunction<Padding> paddingBytes) {
        this.paddingBytes = paddingBytes;
        this.bytesMax = bytesMax;
    }

    /** The size of the pool. */
    public long limitBytes() {
        return bytesMax.getAsLong();
    }

    /** Whether the pending calls have used up the pool. */
    public boolean isFull() {
        return bytes.get() >= limitBytes();
    }

    /** Whether a service may have so many calls of this total size pending, of which the last is new. */
    public boolean hasRoom(final int calls, final long callBytes) {
        return !isFull() || calls * CALL_BYTES + callBytes <= RESERVE_BYTES;
    }

    /** A call of this size is pending. */
    public void add(final long callBytes) {
        bytes.addAndGet(heapBytesOf(callBytes));
    }

    /** A call of this size is over. */
    public void remove(final long callBytes) {
        bytes.addAndGet(-heapBytesOf(callBytes));
    }

    private long heapBytesOf(final long callBytes) {
        return CALL_BYTES + callBytes + paddingBytes.applyAsLong(Padding.NONE.plus(callBytes));
    }
}
