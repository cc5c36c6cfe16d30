/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Checks that the reads of all processes are linearizable, in a file that all of them map.
 *
 * <p>A key has one writer at a time, whose values count up. So a read must return at least what any call had written or
 * read when it began, and at most what has been offered when it ends. Safe from any thread.
 */
final class Registers {

    static final int KEYS = 1_024;
    static final int VALUE_BYTES = 100;

    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    /** A cache line, so that clients do not slow each other. */
    private static final int SLOT_BYTES = 64;

    private static final int OFFERED = 0;
    private static final int CERTAIN = Long.BYTES;

    private final ByteBuffer slots;

    Registers(final Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            slots = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) KEYS * SLOT_BYTES);
        }
    }

    /** The next value to write. */
    byte[] offer(final int key) {
        return value(key, (long) LONGS.getAndAdd(slots, key * SLOT_BYTES + OFFERED, 1L) + 1);
    }

    /** The count of the oldest value that a read may return if it begins now. */
    long certain(final int key) {
        return (long) LONGS.getVolatile(slots, key * SLOT_BYTES + CERTAIN);
    }

    /**
     * A call has written or read this value; returns whether it may have.
     *
     * @param certainBefore {@link #certain} before the call
     */
    boolean confirm(final int key, final long certainBefore, final byte[] value) {
        if (value.length != VALUE_BYTES) {
            return value.length == 0 && certainBefore == 0;
        }
        final long count = ByteBuffer.wrap(value).getLong();
        final long offered = (long) LONGS.getVolatile(slots, key * SLOT_BYTES + OFFERED);
        if (count < certainBefore || count > offered || !Arrays.equals(value, value(key, count))) {
            return false;
        }
        long known = certain(key);
        while (known < count && !LONGS.compareAndSet(slots, key * SLOT_BYTES + CERTAIN, known, count)) {
            known = certain(key);
        }
        return true;
    }

    private static byte[] value(final int key, final long count) {
        final byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) count);
        return ByteBuffer.wrap(value).putLong(count).putInt(key).array();
    }
}
