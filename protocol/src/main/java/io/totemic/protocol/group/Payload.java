/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

import io.totemic.annotation.InternalApi;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The payload of a message. A long payload remains in the packets in which it arrived until it is needed as one array.
 *
 * <p>Immutable: callers must not modify the arrays. Thread-safe.
 */
public final class Payload {

    /** Kept apart, so that a short payload is a small object whose creation needs no volatile write. */
    private static final class Pieces {
        final int offset;
        final int wholeLength;

        /** Null once the bytes are joined. Written after {@link #joined}, so a thread that reads null finds those. */
        volatile List<ByteBuffer> buffers;

        volatile byte[] joined;

        Pieces(final List<ByteBuffer> buffers, final int offset, final int wholeLength) {
            this.buffers = buffers;
            this.offset = offset;
            this.wholeLength = wholeLength;
        }
    }

    private final int length;

    // Exactly one of these two is null.
    private final Pieces pieces;
    private final byte[] array;

    private Payload(final int length, final Pieces pieces, final byte[] array) {
        this.length = length;
        this.pieces = pieces;
        this.array = array;
    }

    /** Wraps {@code bytes}, which must not change afterwards. */
    public static Payload of(final byte[] bytes) {
        return new Payload(bytes.length, null, bytes);
    }

    /** Wraps the remaining bytes of {@code pieces}, in this order. They must not change afterwards. */
    public static Payload of(final List<ByteBuffer> pieces) {
        final List<ByteBuffer> own = new ArrayList<>(pieces.size());
        int length = 0;
        for (final ByteBuffer piece : pieces) {
            own.add(piece.slice());
            length += piece.remaining();
        }
        return new Payload(length, new Pieces(own, 0, length), null);
    }

    /** The bytes at {@code offset} of a longer payload. Only listeners that ask for parts receive one. */
    @InternalApi
    public static Payload part(final ByteBuffer bytes, final int offset, final int wholeLength) {
        return new Payload(bytes.remaining(), new Pieces(List.of(bytes.slice()), offset, wholeLength), null);
    }

    /** Where a {@link #part} begins in its payload; else 0. */
    @InternalApi
    public int offset() {
        return pieces == null ? 0 : pieces.offset;
    }

    /** The length of the payload that a {@link #part} belongs to; else {@link #length()}. */
    @InternalApi
    public int wholeLength() {
        return pieces == null ? length : pieces.wholeLength;
    }

    /** Length in bytes, 0 or more. */
    public int length() {
        return length;
    }

    /**
     * The whole payload in one array, which must not be modified. If it arrived in several packets, the first call
     * copies it and releases them.
     */
    public byte[] bytes() {
        final List<ByteBuffer> parts = unjoined();
        if (parts == null) {
            return joined();
        }
        final byte[] whole = new byte[length];
        copy(parts, 0, whole, 0, length);
        pieces.joined = whole;
        pieces.buffers = null;
        return whole;
    }

    /** Null if the bytes are in one array, which {@link #joined} then returns. */
    private List<ByteBuffer> unjoined() {
        return pieces == null ? null : pieces.buffers;
    }

    private byte[] joined() {
        return pieces == null ? array : pieces.joined;
    }

    /**
     * Copies {@code count} bytes, starting at offset {@code from}, into {@code target} at index {@code at}.
     *
     * @throws IndexOutOfBoundsException if the payload or {@code target} is too short
     */
    public void copyTo(final int from, final byte[] target, final int at, final int count) {
        if (from < 0 || count < 0 || count > length - from || at < 0 || count > target.length - at) {
            throw new IndexOutOfBoundsException(
                    count + " bytes from " + from + " of " + length + " do not fit at " + at + " of " + target.length);
        }
        final List<ByteBuffer> parts = unjoined();
        if (parts == null) {
            System.arraycopy(joined(), from, target, at, count);
        } else {
            copy(parts, from, target, at, count);
        }
    }

    /** The payload as one or more read-only buffers, in order and without copying; suitable for gathering writes. */
    public List<ByteBuffer> buffers() {
        final List<ByteBuffer> parts = unjoined();
        return parts == null
                ? List.of(ByteBuffer.wrap(joined()).asReadOnlyBuffer())
                : parts.stream().map(ByteBuffer::asReadOnlyBuffer).toList();
    }

    private static void copy(
            final List<ByteBuffer> parts, final int from, final byte[] target, final int at, final int count) {
        int before = 0;
        int copied = 0;
        for (final ByteBuffer part : parts) {
            final int skipped = Math.max(0, from - before);
            final int taken = Math.min(part.limit() - skipped, count - copied);
            if (taken > 0) {
                part.get(skipped, target, at + copied, taken);
                copied += taken;
            }
            before += part.limit();
        }
    }

    @Override
    public String toString() {
        return length + " bytes";
    }
}
