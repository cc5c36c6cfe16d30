/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.migration.FileBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The bytes of a {@link RecordFile}. Big-endian; checksums are CRC-32C.
 *
 * <pre>
 * file     "TOTEMLOG", format i32 = 2 or 3, synced length i64, salt i32, checksum of these i32; records; zeros
 * record   mark i32, length i32, checksum of the content i32, checksum of salt, offset and the last two i32; content
 * </pre>
 *
 * <p>A record is written only over zeros that are synced, and at least the length of a record's header
 * remains of them.
 *
 * <p>Every later format keeps the length of the file's header, and the places of format and checksum in it.
 *
 * @param syncedBytes how much of the file has been synced at least
 * @param salt differs between files, so that a block of an earlier file does not pass for a record
 */
record RecordFormat(int number, long syncedBytes, int salt) {

    /** The file has all its records. */
    static final int WHOLE = 2;

    /** The same bytes, but the last records may be only in the {@link NodeLog}. */
    static final int CONTINUED = 3;

    static final int FILE_HEADER_BYTES = 28;
    static final int HEADER_BYTES = 16;

    /** A longer record is read and written in pieces of this length. */
    static final int PIECE_BYTES = 256 * 1024;

    /** Returned instead of a length. */
    static final int NO_RECORD = -1;

    private static final long MAGIC = 0x544F_5445_4D4C_4F47L;
    private static final int MARK = 0xD752_4543;

    /** For a file that begins with this record, and then has so many bytes of further records with their headers. */
    static RecordFormat of(final byte[] first, final long furtherBytes) {
        return new RecordFormat(WHOLE, furtherBytes + FILE_HEADER_BYTES + HEADER_BYTES + first.length, checksum(first));
    }

    /** Reads the header of a file; empty if it is damaged. */
    static Optional<RecordFormat> decode(final byte[] fileHeader) {
        final ByteBuffer buffer = ByteBuffer.wrap(fileHeader).position(Long.BYTES);
        return Optional.of(new RecordFormat(buffer.getInt(), buffer.getLong(), buffer.getInt()))
                .filter(format -> Arrays.equals(format.fileHeader(), fileHeader));
    }

    /** The same from a file. */
    static Optional<RecordFormat> of(final FileBytes file) throws IOException {
        return file.sizeBytes() < FILE_HEADER_BYTES ? Optional.empty() : decode(file.read(0, FILE_HEADER_BYTES));
    }

    /** For the same file, after a sync at this length. */
    RecordFormat syncedUpTo(final long lengthBytes) {
        return new RecordFormat(number, lengthBytes, salt);
    }

    RecordFormat continued(final boolean isContinued) {
        return new RecordFormat(isContinued ? CONTINUED : WHOLE, syncedBytes, salt);
    }

    boolean isContinued() {
        return number == CONTINUED;
    }

    byte[] fileHeader() {
        final ByteBuffer buffer = ByteBuffer.allocate(FILE_HEADER_BYTES)
                .putLong(MAGIC)
                .putInt(number)
                .putLong(syncedBytes)
                .putInt(salt);
        return buffer.putInt(checksum(Arrays.copyOf(buffer.array(), buffer.position())))
                .array();
    }

    /** The header of a record whose content has this length and this checksum, at this offset of the file. */
    byte[] header(final long offset, final int length, final Checksum content) {
        final int ofContent = (int) content.getValue();
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MARK)
                .putInt(length)
                .putInt(ofContent)
                .putInt(headerChecksum(offset, length, ofContent))
                .array();
    }

    /** The length of the content, if these bytes are an intact header for this offset of the file. */
    int lengthAt(final long offset, final ByteBuffer bytes) {
        if (bytes.getInt(0) != MARK) {
            return NO_RECORD;
        }
        final int length = bytes.getInt(Integer.BYTES);
        final int expected = headerChecksum(offset, length, bytes.getInt(2 * Integer.BYTES));
        return length >= 0 && bytes.getInt(3 * Integer.BYTES) == expected ? length : NO_RECORD;
    }

    private int headerChecksum(final long offset, final int length, final int ofContent) {
        return checksum(ByteBuffer.allocate(Long.BYTES + 3 * Integer.BYTES)
                .putInt(salt)
                .putLong(offset)
                .putInt(length)
                .putInt(ofContent)
                .array());
    }

    static int checksum(final byte[] bytes) {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
