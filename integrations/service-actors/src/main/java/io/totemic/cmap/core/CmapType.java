/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

/** Type of a value, with the numbers of Corosync's client protocol. Source: cmap_overview(3). */
public enum CmapType {
    I8(1, Byte.BYTES, true),
    U8(2, Byte.BYTES, false),
    I16(3, Short.BYTES, true),
    U16(4, Short.BYTES, false),
    I32(5, Integer.BYTES, true),
    U32(6, Integer.BYTES, false),
    I64(7, Long.BYTES, true),
    U64(8, Long.BYTES, false),
    FLOAT(9, Float.BYTES, true),
    DOUBLE(10, Double.BYTES, true),
    STRING(11, 0, false),
    BINARY(12, 0, false);

    private static final CmapType[] TYPES = values();

    private final int number;
    private final int widthBytes;
    private final boolean isSigned;

    CmapType(final int number, final int widthBytes, final boolean isSigned) {
        this.number = number;
        this.widthBytes = widthBytes;
        this.isSigned = isSigned;
    }

    /** The type with this number; null if there is none. */
    public static CmapType of(final int number) {
        return number >= 1 && number <= TYPES.length ? TYPES[number - 1] : null;
    }

    /** Corosync's number. */
    public int number() {
        return number;
    }

    /** Length of each value in bytes; 0 if it varies. */
    public int widthBytes() {
        return widthBytes;
    }

    /** Whether values are integers, which can be adjusted. */
    public boolean isInteger() {
        return number <= U64.number;
    }

    boolean isSigned() {
        return isSigned;
    }
}
