/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * What Jackson has written into a payload.
 *
 * @param offset where it begins in {@code bytes}
 * @param toPayload makes a payload of the same kind with other content
 * @param lead by how many versions of a Pekko migration this is ahead of the object that was read from it
 */
record Document(
        FieldScan fields, byte[] bytes, int offset, UnaryOperator<byte[]> toPayload, ToIntFunction<Object> lead) {

    /** The value, if its class certainly has all of its fields; otherwise null. */
    Object readIfComplete() {
        final Object value = fields.readIfComplete(bytes, offset);
        return value == null || lead.applyAsInt(value) != 0 ? null : value;
    }

    byte[] content() {
        return Arrays.copyOfRange(bytes, offset, bytes.length);
    }

    FieldScan.Result scan() throws IOException {
        return fields.scan(content());
    }
}
