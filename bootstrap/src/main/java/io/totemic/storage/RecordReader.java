/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/** Reads the records of a file up to the first that is not intact, and tells a torn write from damage. */
final class RecordReader {

    private final Disk.File file;
    private final RecordFormat format;
    private final long sizeBytes;
    private final int sectorBytes;
    private long offset = RecordFormat.FILE_HEADER_BYTES;

    private RecordReader(final Disk.File file, final RecordFormat format, final int sectorBytes) throws IOException {
        this.sectorBytes = sectorBytes;
        this.file = file;
        this.format = format;
        sizeBytes = file.sizeBytes();
    }

    /** See {@link RecordFile#read}. */
    static RecordFile.Found read(final Disk.File file, final int sectorBytes, final ObjIntConsumer<byte[]> records)
            throws IOException {
        final RecordFormat format = file.sizeBytes() < RecordFormat.FILE_HEADER_BYTES
                ? null
                : RecordFormat.decode(file.read(0, RecordFormat.FILE_HEADER_BYTES))
                        .orElse(null);
        if (format == null) {
            return new RecordFile.Found(RecordFile.Condition.DAMAGED, "its header does not match its checksum");
        }
        if (format.number() < RecordFormat.FIRST || format.number() > RecordFormat.LATEST) {
            throw new IllegalStateException("its format is " + format.number() + ", must be at most "
                    + RecordFormat.LATEST + "; a later build has written it");
        }
        final RecordReader reader = new RecordReader(file, format, sectorBytes);
        final RecordFile.Condition condition = reader.readRecords(records);
        return new RecordFile.Found(
                condition,
                condition == RecordFile.Condition.INTACT
                        ? ""
                        : "the record at byte " + reader.offset + " does not match its checksum");
    }

    /** Passes on the intact records, and says what follows them. */
    private RecordFile.Condition readRecords(final ObjIntConsumer<byte[]> records) throws IOException {
        for (byte[] content = next(); content != null; content = next()) {
            records.accept(content, format.number());
            offset += RecordFormat.HEADER_BYTES + (long) content.length;
        }
        if (offset < format.syncedBytes() || (format.number() > RecordFormat.FIRST && !canBeTorn())) {
            return RecordFile.Condition.DAMAGED;
        }
        final byte[] rest = file.read(offset, (int) Math.min(RecordFormat.HEADER_BYTES, sizeBytes - offset));
        return Arrays.equals(rest, new byte[rest.length]) ? RecordFile.Condition.INTACT : RecordFile.Condition.TORN;
    }

    /** An interrupted write does not shorten the file, and leaves some sector as it was: zeros. */
    private boolean canBeTorn() throws IOException {
        final long contentOffset = offset + RecordFormat.HEADER_BYTES;
        if (contentOffset > sizeBytes) {
            return false;
        }
        final int length = format.lengthAt(offset, ByteBuffer.wrap(file.read(offset, RecordFormat.HEADER_BYTES)));
        if (length == RecordFormat.NO_RECORD) {
            return hasBlankSector(offset, contentOffset);
        }
        return length <= sizeBytes - contentOffset && hasBlankSector(contentOffset, contentOffset + length);
    }

    private boolean hasBlankSector(final long fromOffset, final long toOffset) throws IOException {
        long at = fromOffset;
        while (at < toOffset) {
            final int length = (int) Math.min(sectorBytes - at % sectorBytes, toOffset - at);
            if (Arrays.equals(file.read(at, length), new byte[length])) {
                return true;
            }
            at += length;
        }
        return false;
    }

    /** Null if there is no intact record. */
    private byte[] next() throws IOException {
        final long contentOffset = offset + RecordFormat.HEADER_BYTES;
        if (contentOffset > sizeBytes) {
            return null;
        }
        final byte[] header = file.read(offset, RecordFormat.HEADER_BYTES);
        final int length = format.lengthAt(offset, ByteBuffer.wrap(header));
        if (length == RecordFormat.NO_RECORD || length > sizeBytes - contentOffset) {
            return null;
        }
        final byte[] content = file.read(contentOffset, length);
        return Arrays.equals(header, format.header(offset, content)) ? content : null;
    }
}
