/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.nio.ByteBuffer;

/** An entry of a life, by its index. Applications know the same pair as a {@code Place}. */
public record Mark(long life, long index) {
    /** Before all entries. */
    public static final Mark NONE = new Mark(0, 0);

    static final int BYTES = 2 * Long.BYTES;

    ByteBuffer encode(final ByteBuffer buffer) {
        return buffer.putLong(life).putLong(index);
    }

    static Mark decode(final ByteBuffer buffer) {
        return new Mark(buffer.getLong(), buffer.getLong());
    }

    @Override
    public String toString() {
        return Long.toHexString(life) + "/" + Long.toUnsignedString(index);
    }
}
