/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/** Reads the records of a file up to the first that is not intact, and tells a torn write from damage. */
final class RecordReader {

    private static final int WINDOW_BYTES = 256 * 1024;

    private final Disk.File file;
    private final RecordFormat format;
    private final long sizeBytes;
    private long offset = RecordFormat.FILE_HEADER_BYTES;

    private RecordReader(final Disk.File file, final RecordFormat format) throws IOException {
        this.file = file;
        this.format = format;
        sizeBytes = file.sizeBytes();
    }

    /** See {@link RecordFile#read}. */
    static RecordFile.Found read(final Disk.File file, final Consumer<byte[]> records) throws IOException {
        final RecordFormat format = file.sizeBytes() < RecordFormat.FILE_HEADER_BYTES
                ? null
                : RecordFormat.decode(file.read(0, RecordFormat.FILE_HEADER_BYTES))
                        .orElse(null);
        if (format == null) {
            return new RecordFile.Found(RecordFile.Condition.DAMAGED, "its header does not match its checksum");
        }
        if (format.number() != RecordFormat.NUMBER) {
            throw new IllegalStateException("its format is " + format.number() + ", must be " + RecordFormat.NUMBER
                    + "; a later build has written it");
        }
        final RecordReader reader = new RecordReader(file, format);
        final RecordFile.Condition condition = reader.readRecords(records);
        return new RecordFile.Found(
                condition,
                condition == RecordFile.Condition.INTACT
                        ? ""
                        : "the record at byte " + reader.offset + " does not match its checksum");
    }

    /** Passes on the intact records, and says what follows them. */
    private RecordFile.Condition readRecords(final Consumer<byte[]> records) throws IOException {
        for (byte[] content = next(); content != null; content = next()) {
            // A record without content that was appended is the end mark.
            if (content.length == 0 && offset >= format.firstBytes()) {
                return examineRest(offset + RecordFormat.HEADER_BYTES);
            }
            records.accept(content);
            offset += RecordFormat.HEADER_BYTES + (long) content.length;
        }
        return offset < format.firstBytes() ? RecordFile.Condition.DAMAGED : examineRest(offset);
    }

    /** Null if there is no intact record. */
    private byte[] next() throws IOException {
        final long contentOffset = offset + RecordFormat.HEADER_BYTES;
        if (contentOffset > sizeBytes) {
            return null;
        }
        final byte[] header = file.read(offset, RecordFormat.HEADER_BYTES);
        final int length = format.lengthAt(offset, ByteBuffer.wrap(header), 0);
        if (length == RecordFormat.NO_RECORD || length > sizeBytes - contentOffset) {
            return null;
        }
        final byte[] content = file.read(contentOffset, length);
        return Arrays.equals(header, format.header(offset, content)) ? content : null;
    }

    /** A header is written only when all before it is synced. So if there is a later one, no write was torn here. */
    private RecordFile.Condition examineRest(final long from) throws IOException {
        boolean isBlank = true;
        for (long start = from; start < sizeBytes; start += WINDOW_BYTES) {
            final int length = (int) Math.min(WINDOW_BYTES + RecordFormat.HEADER_BYTES, sizeBytes - start);
            final ByteBuffer window = ByteBuffer.wrap(file.read(start, length));
            for (int i = 0; i < length; i++) {
                isBlank &= window.get(i) == 0;
                if (!isBlank
                        && start + i > offset
                        && i + RecordFormat.HEADER_BYTES <= length
                        && format.lengthAt(start + i, window, i) != RecordFormat.NO_RECORD) {
                    return RecordFile.Condition.DAMAGED;
                }
            }
        }
        return isBlank ? RecordFile.Condition.INTACT : RecordFile.Condition.TORN;
    }
}
