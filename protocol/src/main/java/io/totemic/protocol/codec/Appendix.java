/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.Level;
import io.totemic.protocol.Release;
import java.nio.ByteOrder;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * An optional trailer of frames that are sent before the level of the receiver is known: its length u16, then that many
 * bytes. Each build reads the fields that it knows and skips the rest, so later builds can add fields.
 *
 * <p>This build writes the high half of the {@link LevelBits}, a u32, and a u64: in JOINs the edition of the nodelist,
 * in nodelists the identity of the cluster. A JOIN ends with the {@link Release} of its sender, a u64. Fields at the
 * end are omitted if they are 0, and so is the trailer if all are. The low half of the bits is in the header.
 */
final class Appendix {

    /** Maximum length, its length field included. */
    static final int MAX_BYTES = 256;

    private static final int LENGTH_BYTES = Short.BYTES;
    private static final int HIGH_BITS_BYTES = Integer.BYTES;
    private static final int NODELIST_BYTES = Long.BYTES;
    private static final int RELEASE_BYTES = Long.BYTES;
    private static final int RELEASE_OFFSET = LENGTH_BYTES + HIGH_BITS_BYTES + NODELIST_BYTES;

    private Appendix() {}

    /** Whether the {@code available} bytes starting at {@code at} are a valid trailer; true if there are none. */
    static boolean isSane(final DirectBuffer buffer, final int at, final int available, final ByteOrder order) {
        return available == 0
                || (available >= LENGTH_BYTES
                        && available <= MAX_BYTES
                        && (buffer.getShort(at, order) & 0xFFFF) == available - LENGTH_BYTES);
    }

    /**
     * Writes the level of a frame, and the edition of the nodelist unless that is 0.
     *
     * @param frame offset of the frame
     * @param at offset of the end of its fields
     * @return offset of the end of the frame
     */
    static int put(
            final long levelBits,
            final long nodelist,
            final MutableDirectBuffer buffer,
            final int frame,
            final int at) {
        return put(levelBits, nodelist, Release.UNKNOWN, buffer, frame, at);
    }

    /** The same, followed by the release if that is known. */
    static int put(
            final long levelBits,
            final long nodelist,
            final Release release,
            final MutableDirectBuffer buffer,
            final int frame,
            final int at) {
        buffer.putInt(frame + FrameLayout.LEVEL_OFFSET, (int) levelBits, ByteOrder.LITTLE_ENDIAN);
        final int high = (int) (levelBits >>> Integer.SIZE);
        final boolean hasRelease = !release.equals(Release.UNKNOWN);
        final boolean hasNodelist = hasRelease || nodelist != 0;
        if (high == 0 && !hasNodelist) {
            return at;
        }
        final int bytes = HIGH_BITS_BYTES + (hasNodelist ? NODELIST_BYTES : 0) + (hasRelease ? RELEASE_BYTES : 0);
        buffer.putShort(at, (short) bytes, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(at + LENGTH_BYTES, high, ByteOrder.LITTLE_ENDIAN);
        if (hasRelease) {
            buffer.putLong(at + RELEASE_OFFSET, release.bits(), ByteOrder.LITTLE_ENDIAN);
        }
        if (hasNodelist) {
            buffer.putLong(at + LENGTH_BYTES + HIGH_BITS_BYTES, nodelist, ByteOrder.LITTLE_ENDIAN);
        }
        return at + LENGTH_BYTES + bytes;
    }

    /** Writes a trailer of zeros if the frame would end before {@code end}. Returns the offset of its end. */
    static int pad(final MutableDirectBuffer buffer, final int at, final int end) {
        if (at >= end) {
            return at;
        }
        final int bytes = Math.max(0, end - at - LENGTH_BYTES);
        buffer.putShort(at, (short) bytes, ByteOrder.LITTLE_ENDIAN);
        buffer.setMemory(at + LENGTH_BYTES, bytes, (byte) 0);
        return at + LENGTH_BYTES + bytes;
    }

    /** Reads the edition of the nodelist from a validated JOIN; the parameters are those of {@link #isSane}. */
    static long nodelist(final DirectBuffer buffer, final int at, final int available, final ByteOrder order) {
        final int before = LENGTH_BYTES + HIGH_BITS_BYTES;
        return available < before + NODELIST_BYTES ? 0 : buffer.getLong(at + before, order);
    }

    /** Reads the release from a validated JOIN; the parameters are those of {@link #isSane}. */
    static Release release(final DirectBuffer buffer, final int at, final int available, final ByteOrder order) {
        return available < RELEASE_OFFSET + RELEASE_BYTES
                ? Release.UNKNOWN
                : new Release(buffer.getLong(at + RELEASE_OFFSET, order));
    }

    /** The level of a validated frame, whose fields take {@code end} of its {@code length} bytes; empty if too old. */
    static Optional<Level> level(
            final DirectBuffer buffer, final int frame, final int end, final int length, final ByteOrder order) {
        return LevelBits.levelOf(levelBits(buffer, frame, end, length, order));
    }

    /** The bits from which {@link #level} comes. */
    static long levelBits(
            final DirectBuffer buffer, final int frame, final int end, final int length, final ByteOrder order) {
        final long low = buffer.getInt(frame + FrameLayout.LEVEL_OFFSET, order) & 0xFFFF_FFFFL;
        final long high =
                length - end < LENGTH_BYTES + HIGH_BITS_BYTES ? 0 : buffer.getInt(frame + end + LENGTH_BYTES, order);
        return high << Integer.SIZE | low;
    }
}
