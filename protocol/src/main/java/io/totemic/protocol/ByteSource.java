/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A known number of bytes that are read once, in order. They come in pieces, each of which is made when it is needed
 * and dropped when it has been read. So a large state passes through without an encoded copy of it.
 */
@InternalApi
public final class ByteSource {

    /** Given how many bytes remain, returns the next ones. */
    private final IntFunction<ByteBuffer> pieces;

    private ByteBuffer piece = ByteBuffer.allocate(0);
    private int remainingBytes;

    private ByteSource(final int totalBytes, final IntFunction<ByteBuffer> pieces) {
        remainingBytes = totalBytes;
        this.pieces = pieces;
    }

    /** These bytes, which must not be modified any more. */
    public static ByteSource of(final byte[] bytes) {
        return of(bytes.length, () -> bytes);
    }

    /** The rest of this buffer. */
    public static ByteSource of(final ByteBuffer bytes) {
        return new ByteSource(bytes.remaining(), remaining -> bytes);
    }

    /** Pieces whose lengths add up to {@code totalBytes}. */
    public static ByteSource of(final int totalBytes, final Supplier<byte[]> pieces) {
        return new ByteSource(totalBytes, remaining -> ByteBuffer.wrap(pieces.get()));
    }

    /** These bytes, then the others. */
    public ByteSource followedBy(final ByteSource others) {
        return new ByteSource(
                Math.addExact(remainingBytes, others.remainingBytes),
                remaining -> (remainingBytes > 0 ? this : others).takePiece(remaining));
    }

    /** The same bytes. {@code onPiece} runs before each piece is made. */
    public ByteSource watchedBy(final Runnable onPiece) {
        return new ByteSource(remainingBytes, remaining -> {
            onPiece.run();
            return takePiece(remaining);
        });
    }

    /** How many bytes have not been taken. */
    public int remainingBytes() {
        return remainingBytes;
    }

    /**
     * Takes so many bytes.
     *
     * @throws BufferUnderflowException if fewer remain, or the number is negative
     */
    public byte[] take(final int length) {
        require(length);
        final byte[] bytes = new byte[length];
        for (int filled = 0; filled < length; ) {
            final int part = Math.min(length - filled, current().remaining());
            piece.get(bytes, filled, part);
            filled += part;
            remainingBytes -= part;
        }
        return bytes;
    }

    /** Takes all bytes that remain. */
    public byte[] takeRest() {
        return take(remainingBytes);
    }

    /** Takes so many bytes, or all if fewer remain. */
    public byte[] takeUpTo(final int length) {
        return take(Math.min(length, remainingBytes));
    }

    /** Takes a big-endian number. */
    public int takeInt() {
        return ByteBuffer.wrap(take(Integer.BYTES)).getInt();
    }

    /** The next so many bytes, all of which must be taken before this source is used again. */
    public ByteSource section(final int length) {
        require(length);
        return new ByteSource(length, this::takePiece);
    }

    /** The remaining bytes as a stream, which tells exactly how many are available. */
    public InputStream asStream() {
        return new InputStream() {
            @Override
            public int read() {
                if (remainingBytes == 0) {
                    return -1;
                }
                final byte next = current().get();
                remainingBytes--;
                return Byte.toUnsignedInt(next);
            }

            @Override
            public int read(final byte[] into, final int offset, final int mostBytes) {
                if (remainingBytes == 0) {
                    return mostBytes == 0 ? 0 : -1;
                }
                final ByteBuffer taken = takePiece(Math.min(mostBytes, remainingBytes));
                taken.get(0, into, offset, taken.remaining());
                return taken.remaining();
            }

            @Override
            public int available() {
                return remainingBytes;
            }
        };
    }

    private void require(final int length) {
        if (length < 0 || length > remainingBytes) {
            throw new BufferUnderflowException();
        }
    }

    private ByteBuffer takePiece(final int mostBytes) {
        final int length = Math.min(mostBytes, current().remaining());
        final ByteBuffer taken = piece.slice(piece.position(), length);
        piece.position(piece.position() + length);
        remainingBytes -= length;
        return taken;
    }

    private ByteBuffer current() {
        while (!piece.hasRemaining()) {
            piece = pieces.apply(remainingBytes);
        }
        return piece;
    }
}
