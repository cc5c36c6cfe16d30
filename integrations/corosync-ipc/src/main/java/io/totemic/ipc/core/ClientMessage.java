/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A response or an event: id s32 at offset 0, size s32 at 8, error s32 at 16, fields from 24 on. Bytes that are not
 * written are 0.
 *
 * <p>Not thread-safe.
 */
public final class ClientMessage {

    /** Length of a message without fields. */
    public static final int HEADER_BYTES = 24;

    private static final ByteOrder NATIVE = ByteOrder.nativeOrder();
    private static final int SIZE_OFFSET = 8;
    private static final int ERROR_OFFSET = 16;

    private final UnsafeBuffer buffer;

    private ClientMessage(final int id, final int size, final int error) {
        buffer = new UnsafeBuffer(new byte[size]);
        s32(0, id);
        s32(SIZE_OFFSET, size);
        s32(ERROR_OFFSET, error);
    }

    /** A response of {@code size} bytes. */
    public static ClientMessage response(final int id, final int size, final ClientError error) {
        return new ClientMessage(id, size, error.number());
    }

    /** A response without fields. */
    public static ClientMessage response(final int id, final ClientError error) {
        return response(id, HEADER_BYTES, error);
    }

    /** An event of {@code size} bytes. */
    public static ClientMessage event(final int id, final int size) {
        return new ClientMessage(id, size, ClientError.OK.number());
    }

    /** Announces {@code more} bytes that follow this message. */
    public ClientMessage followedBy(final int more) {
        return s32(SIZE_OFFSET, buffer.capacity() + more);
    }

    /** Writes a u8. */
    public ClientMessage u8(final int at, final int value) {
        buffer.putByte(at, (byte) value);
        return this;
    }

    /** Writes an s32 or u32. */
    public ClientMessage s32(final int at, final int value) {
        buffer.putInt(at, value, NATIVE);
        return this;
    }

    /** Writes a u64. */
    public ClientMessage u64(final int at, final long value) {
        buffer.putLong(at, value, NATIVE);
        return this;
    }

    /** Writes bytes. */
    public ClientMessage bytes(final int at, final byte[] value) {
        buffer.putBytes(at, value);
        return this;
    }

    /** Writes text that ends with a NUL, truncated to {@code sizeBytes} bytes. */
    public ClientMessage text(final int at, final int sizeBytes, final byte[] value) {
        buffer.putBytes(at, value, 0, Math.min(value.length, sizeBytes - 1));
        return this;
    }

    /** The bytes of the message; not a copy. */
    public byte[] toBytes() {
        return buffer.byteArray();
    }
}
