/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Writes a request as a C program does, and reads it back as the node does. */
final class RequestWriter {

    private static final int DATA_BYTES = 64 * 1024;

    private final ByteBuffer bytes;

    RequestWriter(final int id, final int size) {
        bytes = ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
        bytes.putInt(0, id).putInt(8, size);
    }

    RequestWriter s32(final int at, final int value) {
        bytes.putInt(at, value);
        return this;
    }

    RequestWriter u64(final int at, final long value) {
        bytes.putLong(at, value);
        return this;
    }

    RequestWriter text(final int at, final String value) {
        bytes.put(at, value.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    ClientRequest read() {
        final HeapFile header = new HeapFile(SharedRing.HEADER_BYTES);
        final HeapFile data = new HeapFile(DATA_BYTES);
        final SharedRing.Scratch scratch = new SharedRing.Scratch(DATA_BYTES);
        final SharedRing ring = new SharedRing(header, data, DATA_BYTES, header, scratch);
        ring.write(bytes.array(), bytes.capacity(), null, 0, 0);
        ring.post();
        final ClientRequest request = new ClientRequest(new SharedRing(header, data, DATA_BYTES, header, scratch));
        request.next();
        return request;
    }
}
