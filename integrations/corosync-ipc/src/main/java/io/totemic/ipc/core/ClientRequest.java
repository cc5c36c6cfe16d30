/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A request of a client: id s32 at offset 0, size s32 at 8, fields from 16 on. The beginning is copied out of the ring
 * before anything is read, so that the client cannot change what was checked. Before reading a field, the caller must
 * know from {@link #size()} that it exists.
 *
 * <p>Not thread-safe. One object is reused for all requests.
 */
public final class ClientRequest {

    /** Length of a request without fields. */
    public static final int HEADER_BYTES = 16;

    /** Contains all fields, except for the data at the end of some requests. */
    private static final int COPIED_BYTES = 544;

    private static final ByteOrder NATIVE = ByteOrder.nativeOrder();

    private final SharedRing ring;
    private final UnsafeBuffer copied = new UnsafeBuffer(new byte[COPIED_BYTES]);
    private int size;

    /** Reads requests from {@code ring}. */
    public ClientRequest(final SharedRing ring) {
        this.ring = ring;
    }

    /** Reads the next request. Returns its size, {@link SharedRing#NONE} or {@link SharedRing#BROKEN}. */
    public int next() {
        size = ring.next();
        if (size >= 0) {
            ring.copy(0, copied.byteArray(), 0, Math.min(size, COPIED_BYTES));
        }
        return size >= 0 && size < HEADER_BYTES ? SharedRing.BROKEN : size;
    }

    /** The id, which identifies the kind of request. */
    public int id() {
        return s32(0);
    }

    /** Its length in the ring, regardless of the size in its header. */
    public int size() {
        return size;
    }

    /** The u8 at that offset. */
    public int u8(final int at) {
        return copied.getByte(at) & 0xFF;
    }

    /** The s32 or u32 at that offset. */
    public int s32(final int at) {
        return copied.getInt(at, NATIVE);
    }

    /** The u64 at that offset. */
    public long u64(final int at) {
        return copied.getLong(at, NATIVE);
    }

    /** A copy of some bytes anywhere in the request; null if the request is too short. */
    public byte[] bytes(final int at, final long length) {
        if (length < 0 || length > size - at) {
            return null;
        }
        final byte[] bytes = new byte[(int) length];
        ring.copy(at, bytes, 0, bytes.length);
        return bytes;
    }

    /** Text of {@code length} ASCII characters; null if it is longer than its field of {@code sizeBytes} bytes. */
    public String text(final int at, final int length, final int sizeBytes) {
        return length < 0 || length > sizeBytes ? null : copied.getStringWithoutLengthAscii(at, length);
    }
}
