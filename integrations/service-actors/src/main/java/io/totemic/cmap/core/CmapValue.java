/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A value with its type, in the bytes that clients of Corosync's library see: numbers in the byte order of the host,
 * strings with their final NUL. Immutable.
 */
public final class CmapValue {

    /** Maximum length of a value in bytes. */
    public static final int MAX_BYTES = 16_384;

    private final CmapType type;
    private final byte[] bytes;

    private CmapValue(final CmapType type, final byte[] bytes) {
        this.type = type;
        this.bytes = bytes;
    }

    /**
     * Creates a value from {@code given}; null if its length does not fit its type. A string may lack its final NUL,
     * and must have nothing after it.
     */
    public static CmapValue of(final CmapType type, final byte[] given) {
        if (given.length > MAX_BYTES) {
            return null;
        }
        return switch (type) {
            case STRING -> terminated(given);
            case BINARY -> given.length == 0 ? null : new CmapValue(type, given.clone());
            default -> given.length == type.widthBytes() ? new CmapValue(type, given.clone()) : null;
        };
    }

    private static CmapValue terminated(final byte[] given) {
        int length = 0;
        while (length < given.length && given[length] != 0) {
            length++;
        }
        return given.length > length + 1 || length == MAX_BYTES
                ? null
                : new CmapValue(CmapType.STRING, Arrays.copyOf(given, length + 1));
    }

    /** A string; null if it contains a NUL or is too long. */
    public static CmapValue string(final String text) {
        return of(CmapType.STRING, text.getBytes(StandardCharsets.UTF_8));
    }

    /** 0 to 255. */
    public static CmapValue u8(final int value) {
        return integer(CmapType.U8, value);
    }

    /** 0 to 4294967295. */
    public static CmapValue u32(final long value) {
        return integer(CmapType.U32, value);
    }

    /** Unsigned. */
    public static CmapValue u64(final long value) {
        return integer(CmapType.U64, value);
    }

    /** An integer in the width of {@code type}, from the lowest bits of {@code value}. */
    public static CmapValue integer(final CmapType type, final long value) {
        if (!type.isInteger()) {
            throw new IllegalArgumentException("type is " + type + ", must be an integer type");
        }
        final ByteBuffer buffer = ByteBuffer.allocate(type.widthBytes()).order(ByteOrder.nativeOrder());
        switch (type.widthBytes()) {
            case Byte.BYTES -> buffer.put((byte) value);
            case Short.BYTES -> buffer.putShort((short) value);
            case Integer.BYTES -> buffer.putInt((int) value);
            default -> buffer.putLong(value);
        }
        return new CmapValue(type, buffer.array());
    }

    /** A number of 32 bits with a fraction. */
    public static CmapValue real(final float value) {
        return new CmapValue(CmapType.FLOAT, u32(Float.floatToRawIntBits(value)).bytes);
    }

    /** A number of 64 bits with a fraction. */
    public static CmapValue real(final double value) {
        return new CmapValue(CmapType.DOUBLE, u64(Double.doubleToRawLongBits(value)).bytes);
    }

    /** Its type. */
    public CmapType type() {
        return type;
    }

    /** Length in bytes, including the final NUL of a string. */
    public int lengthBytes() {
        return bytes.length;
    }

    /** A copy of its bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** The value as an integer; an unsigned one of 64 bits may appear negative. */
    public long integer() {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        return switch (type) {
            case I8 -> buffer.get();
            case U8 -> Byte.toUnsignedInt(buffer.get());
            case I16 -> buffer.getShort();
            case U16 -> Short.toUnsignedInt(buffer.getShort());
            case I32 -> buffer.getInt();
            case U32 -> Integer.toUnsignedLong(buffer.getInt());
            case I64, U64 -> buffer.getLong();
            default -> throw new IllegalStateException("value is of type " + type + ", must be a whole number");
        };
    }

    /**
     * The sum of this value and {@code step}, of the same type, wrapping around in its width; null if it is not an
     * integer.
     */
    CmapValue plus(final int step) {
        return type.isInteger() ? integer(type, integer() + step) : null;
    }

    /** For people: a string without its NUL, a number in digits, or the length of other values. */
    public String text() {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        return switch (type) {
            case STRING -> new String(bytes, 0, bytes.length - 1, StandardCharsets.UTF_8);
            case BINARY -> bytes.length + " bytes";
            case FLOAT -> Float.toString(buffer.getFloat());
            case DOUBLE -> Double.toString(buffer.getDouble());
            default -> type.isSigned() ? Long.toString(integer()) : Long.toUnsignedString(integer());
        };
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof CmapValue value && type == value.type && Arrays.equals(bytes, value.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * type.hashCode() + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return type + " " + text();
    }
}
