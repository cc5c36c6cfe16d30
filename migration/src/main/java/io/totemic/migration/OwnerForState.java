/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/**
 * The file of a durable state from format 1 to 2. Release 0.2 writes format 1, and so do 0.3 to 0.6 for a state of
 * which they know neither cluster nor nodes. Big-endian, with CRC-32C:
 *
 * <pre>
 * file      "TOTEMLOG", format i32, synced length i64, salt i32, checksum of these i32; records
 * record    mark i32, length i32, checksum of the content i32, checksum of salt, offset and the last two i32; content
 * label 1   the first record: version and replicas in 36 bytes, name of the group
 * label 2   the same, and before the name: node i32, no cluster i64 = 0, no sets of nodes u16 = 0
 * </pre>
 *
 * <p>The longer label moves all other records, so their headers change too. In format 1, anything after the synced
 * length may be a torn write, which is cut off. A damaged file keeps all its bytes, and stays damaged at the same
 * record, since a forced recovery can still use what comes before.
 */
final class OwnerForState implements FileBytes {
    private static final long MAGIC = 0x544F_5445_4D4C_4F47L;
    private static final int MARK = 0xD752_4543;
    private static final int FILE_HEADER_BYTES = 28;
    private static final int HEADER_BYTES = 16;
    private static final int BEFORE_OWNER_BYTES = 36;
    private static final int OWNER_BYTES = Integer.BYTES + Long.BYTES + Short.BYTES;
    private static final int PIECE_BYTES = 256 * 1024;

    private final FileBytes old;
    private final int salt;

    /** Where the intact records begin in the old file. */
    private final long[] starts;

    /** By how much the bytes after {@link #head} have moved. */
    private final int shiftBytes;

    /** How much of the old file is kept. */
    private final long keptBytes;

    /** Format 2 ends with zeros. A damaged file gets none, since they could complete a record that was cut short. */
    private final int zeroBytes;

    /** The header of the file, and the label up to the name. */
    private final byte[] head;

    private OwnerForState(final NodeId node, final FileBytes old, final long syncedBytes, final int salt)
            throws IOException {
        this.old = old;
        this.salt = salt;
        final long oldBytes = old.sizeBytes();
        final LongStream.Builder intact = LongStream.builder();
        long end = FILE_HEADER_BYTES;
        for (int length = intactLengthAt(end, oldBytes); length >= 0; length = intactLengthAt(end, oldBytes)) {
            intact.add(end);
            end += HEADER_BYTES + (long) length;
        }
        starts = intact.build().toArray();
        final boolean isDamaged = end < syncedBytes;
        keptBytes = isDamaged ? oldBytes : end;
        zeroBytes = isDamaged ? 0 : HEADER_BYTES;
        final byte[] label = starts.length == 0 ? new byte[0] : labelWith(node);
        shiftBytes = label.length == 0 ? 0 : OWNER_BYTES;
        final long newSyncedBytes = Math.min(Math.max(end, syncedBytes), Long.MAX_VALUE - shiftBytes) + shiftBytes;
        head = ByteBuffer.allocate(FILE_HEADER_BYTES + label.length)
                .put(fileHeader(2, newSyncedBytes, salt))
                .put(label)
                .array();
    }

    /** Empty unless the file has an intact header of format 1. */
    static Optional<FileBytes> apply(final NodeId node, final FileBytes file) throws IOException {
        if (file.sizeBytes() < FILE_HEADER_BYTES) {
            return Optional.empty();
        }
        final ByteBuffer header = ByteBuffer.wrap(file.read(0, FILE_HEADER_BYTES));
        final long syncedBytes = header.position(Long.BYTES + Integer.BYTES).getLong();
        final int salt = header.getInt();
        return Arrays.equals(header.array(), fileHeader(1, syncedBytes, salt))
                ? Optional.of(new OwnerForState(node, file, syncedBytes, salt))
                : Optional.empty();
    }

    /** The length of the content of the record at this offset; negative unless it is intact. */
    private int intactLengthAt(final long offset, final long oldBytes) throws IOException {
        final long roomBytes = oldBytes - offset - HEADER_BYTES;
        if (roomBytes < 0) {
            return -1;
        }
        final Header header = headerAt(offset);
        return header.length >= 0
                        && header.length <= roomBytes
                        && Arrays.equals(old.read(offset, HEADER_BYTES), encode(header, offset))
                        && checksum(new byte[0], offset + HEADER_BYTES, header.length) == header.ofContent
                ? header.length
                : -1;
    }

    /** The new first record up to the name; nothing if the old one is too short for a label, which it then stays. */
    private byte[] labelWith(final NodeId node) throws IOException {
        final int nameBytes = headerAt(FILE_HEADER_BYTES).length - BEFORE_OWNER_BYTES;
        if (nameBytes < 0) {
            return new byte[0];
        }
        final int offset = FILE_HEADER_BYTES + HEADER_BYTES;
        final byte[] first = ByteBuffer.allocate(BEFORE_OWNER_BYTES + OWNER_BYTES)
                .put(old.read(offset, BEFORE_OWNER_BYTES))
                .putInt(node.value())
                .array();
        final Header header =
                new Header(first.length + nameBytes, checksum(first, offset + BEFORE_OWNER_BYTES, nameBytes));
        return ByteBuffer.allocate(HEADER_BYTES + first.length)
                .put(encode(header, FILE_HEADER_BYTES))
                .put(first)
                .array();
    }

    @Override
    public long sizeBytes() {
        return keptBytes + shiftBytes + zeroBytes;
    }

    @Override
    public byte[] read(final long offset, final int lengthBytes) throws IOException {
        final byte[] bytes = new byte[lengthBytes];
        final long from = Math.max(0, offset - shiftBytes);
        final long to = Math.min(keptBytes, offset + lengthBytes - shiftBytes);
        if (from < to) {
            overlay(old.read(from, (int) (to - from)), from + shiftBytes, bytes, offset);
        }
        final int found = Arrays.binarySearch(starts, from - HEADER_BYTES);
        for (int i = Math.max(1, found < 0 ? -found - 1 : found); i < starts.length && starts[i] < to; i++) {
            final long moved = starts[i] + shiftBytes;
            overlay(encode(headerAt(starts[i]), moved), moved, bytes, offset);
        }
        overlay(head, 0, bytes, offset);
        return bytes;
    }

    /** Copies what two parts of the new file have in common. */
    private static void overlay(
            final byte[] source, final long sourceOffset, final byte[] target, final long targetOffset) {
        final long from = Math.max(sourceOffset, targetOffset);
        final long to = Math.min(sourceOffset + source.length, targetOffset + target.length);
        if (from < to) {
            System.arraycopy(
                    source, (int) (from - sourceOffset), target, (int) (from - targetOffset), (int) (to - from));
        }
    }

    /** What the header of a record says of its content. */
    private record Header(int length, int ofContent) {}

    private Header headerAt(final long offset) throws IOException {
        final ByteBuffer buffer = ByteBuffer.wrap(old.read(offset + Integer.BYTES, 2 * Integer.BYTES));
        return new Header(buffer.getInt(), buffer.getInt());
    }

    private byte[] encode(final Header header, final long offset) {
        final ByteBuffer covered = ByteBuffer.allocate(Long.BYTES + 3 * Integer.BYTES)
                .putInt(salt)
                .putLong(offset)
                .putInt(header.length)
                .putInt(header.ofContent);
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MARK)
                .putInt(header.length)
                .putInt(header.ofContent)
                .putInt(checksumOfFilled(covered))
                .array();
    }

    private static byte[] fileHeader(final int format, final long syncedBytes, final int salt) {
        final ByteBuffer buffer = ByteBuffer.allocate(FILE_HEADER_BYTES)
                .putLong(MAGIC)
                .putInt(format)
                .putLong(syncedBytes)
                .putInt(salt);
        return buffer.putInt(checksumOfFilled(buffer)).array();
    }

    private static int checksumOfFilled(final ByteBuffer buffer) {
        final CRC32C checksum = new CRC32C();
        checksum.update(buffer.duplicate().flip());
        return (int) checksum.getValue();
    }

    /** Of these bytes, followed by a part of the old file. */
    private int checksum(final byte[] first, final long offset, final int lengthBytes) throws IOException {
        final CRC32C checksum = new CRC32C();
        checksum.update(first);
        for (long done = 0; done < lengthBytes; done += PIECE_BYTES) {
            checksum.update(old.read(offset + done, (int) Math.min(PIECE_BYTES, lengthBytes - done)));
        }
        return (int) checksum.getValue();
    }
}
