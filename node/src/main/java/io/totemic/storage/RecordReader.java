/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.migration.FileBytes;
import io.totemic.protocol.ByteSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Reads the records of a file up to the first that is not intact, and tells a torn write from damage. */
final class RecordReader {

    /** Carries a failure of the disk through a codec, whose own failures mean something else. */
    private static final class ReadFailure extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        private ReadFailure(final IOException cause) {
            super(cause);
        }
    }

    private final FileBytes file;
    private final RecordFormat format;
    private final long sizeBytes;
    private final int sectorBytes;
    private final Runnable onProgress;
    private long offset = RecordFormat.FILE_HEADER_BYTES;

    private RecordReader(
            final FileBytes file, final RecordFormat format, final int sectorBytes, final Runnable onProgress)
            throws IOException {
        this.onProgress = onProgress;
        this.sectorBytes = sectorBytes;
        this.file = file;
        this.format = format;
        sizeBytes = file.sizeBytes();
    }

    /** See {@link RecordFile#read}. */
    static RecordFile.Found read(
            final FileBytes file, final int sectorBytes, final Runnable onProgress, final Consumer<ByteSource> records)
            throws IOException {
        final RecordFormat format = RecordFormat.of(file).orElse(null);
        if (format == null) {
            return new RecordFile.Found(RecordFile.Condition.DAMAGED, "its header does not match its checksum");
        }
        if (format.number() > RecordFormat.CONTINUED) {
            throw new IllegalStateException("its format is " + format.number() + ", must be at most "
                    + RecordFormat.CONTINUED + "; a later build has written it");
        }
        if (format.number() < RecordFormat.WHOLE) {
            return new RecordFile.Found(
                    RecordFile.Condition.DAMAGED,
                    "it has format " + format.number() + ", and was not migrated at the start");
        }
        final RecordReader reader = new RecordReader(file, format, sectorBytes, onProgress);
        final RecordFile.Condition condition = reader.readRecords(records);
        return new RecordFile.Found(
                condition,
                condition == RecordFile.Condition.INTACT
                        ? ""
                        : "the record at byte " + reader.offset + " does not match its checksum");
    }

    /** Passes on the intact records, and says what follows them. */
    private RecordFile.Condition readRecords(final Consumer<ByteSource> records) throws IOException {
        try {
            for (ByteSource content = next(); content != null; content = next()) {
                final long length = content.remainingBytes();
                records.accept(content);
                offset += RecordFormat.HEADER_BYTES + length;
            }
        } catch (final ReadFailure failure) {
            throw failure.getCause();
        }
        if (offset < format.syncedBytes() || !canBeTorn()) {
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

    /** Null if there is no intact record. A long one is read twice, so that no codec sees unchecked bytes. */
    private ByteSource next() throws IOException {
        final long contentOffset = offset + RecordFormat.HEADER_BYTES;
        if (contentOffset > sizeBytes) {
            return null;
        }
        final byte[] header = file.read(offset, RecordFormat.HEADER_BYTES);
        final int length = format.lengthAt(offset, ByteBuffer.wrap(header));
        if (length == RecordFormat.NO_RECORD || length > sizeBytes - contentOffset) {
            return null;
        }
        final Pieces checked = new Pieces(header, length);
        byte[] piece = checked.read();
        while (!checked.isOver()) {
            piece = checked.read();
        }
        if (!checked.matchesHeader()) {
            return null;
        }
        return piece.length == length
                ? ByteSource.of(piece)
                : ByteSource.of(length, new Pieces(header, length)::readAgain);
    }

    /** One pass over the content of the record at the current offset. */
    private final class Pieces {
        private final CRC32C checksum = new CRC32C();
        private final byte[] header;
        private final int length;
        private int readBytes;

        private Pieces(final byte[] header, final int length) {
            this.header = header;
            this.length = length;
        }

        private byte[] read() throws IOException {
            final byte[] piece = file.read(
                    offset + RecordFormat.HEADER_BYTES + readBytes,
                    Math.min(RecordFormat.PIECE_BYTES, length - readBytes));
            checksum.update(piece);
            readBytes += piece.length;
            onProgress.run();
            return piece;
        }

        private byte[] readAgain() {
            try {
                final byte[] piece = read();
                if (isOver() && !matchesHeader()) {
                    throw new IOException("the record at byte " + offset + " has changed while it was read");
                }
                return piece;
            } catch (final IOException e) {
                throw new ReadFailure(e);
            }
        }

        private boolean isOver() {
            return readBytes == length;
        }

        private boolean matchesHeader() {
            return Arrays.equals(header, format.header(offset, length, checksum));
        }
    }
}
