/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.migration.FileBytes;
import io.totemic.migration.Migration;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A file that grows record by record, and can be replaced as a whole. What a method has written survives a power
 * failure when it returns. Each record is synced before the next is written, so only the last one can be torn.
 *
 * <p>A file that is marked as <i>continued</i> has its last records in the {@link NodeLog} of its directory. Its
 * readers get those too.
 *
 * <p>Records pass through in pieces, so memory does not grow with their length. The methods block, and must be called
 * one at a time.
 */
@InternalApi
public final class RecordFile {

    /** How a file was found. */
    public enum Condition {
        /** There is none. */
        ABSENT,
        /** All that was written is there. */
        INTACT,
        /** The last write was interrupted; nobody has relied on it. */
        TORN,
        /** Something that had been synced cannot be read. The file is left as it is until it is replaced. */
        DAMAGED
    }

    /**
     * The result of reading a file.
     *
     * @param detail for people: where and how the file is torn or damaged
     */
    public record Found(RecordFile.Condition condition, String detail) {}

    /** Writes the records that follow the first one. */
    private interface FurtherRecords {
        void write() throws IOException;
    }

    /** What a reader sees of the stored bytes. */
    private interface View {
        FileBytes of(FileBytes stored) throws IOException;
    }

    /** Why the last read has found the file damaged. */
    public enum Fault {
        /** Its bytes are wrong, or it is not damaged. */
        OTHER,
        /** The disk has refused to read it. */
        UNREADABLE,
        /** Its own bytes are intact, but those in the log are not. */
        LOG
    }

    /** With which a file is kept that could not be trusted. */
    public static final String DAMAGED_ENDING = ".damaged";

    /** Of a file that is written in order to replace another. */
    static final String NEXT_ENDING = ".next";

    /** A file grows by zeros in steps of up to this. A sync within them need not wait for the file system's journal. */
    private static final int GROWTH_BYTES = 64 * 1024;

    private static final int AHEAD_MAX_BYTES = 1024 * 1024;

    private final Disk disk;
    private final String name;
    private final NodeLog log;
    private Disk.File file;
    private RecordFormat format;
    private long endOffset;

    /** The length of all records without their headers. */
    private long contentBytes;

    private long sizeBytes;
    /** Under which the present file is kept when it is replaced; empty if it is not. */
    private String keptEnding = "";

    private Fault fault = Fault.OTHER;
    private Runnable onProgress = () -> {};

    /** Refers to this file without opening it. */
    public RecordFile(final Disk disk, final String name) {
        this(disk, name, new NodeLog(disk, RecordFiles.LOG_BYTES));
    }

    RecordFile(final Disk disk, final String name, final NodeLog log) {
        this.disk = disk;
        this.name = name;
        this.log = log;
    }

    /** Sets what runs after each piece that is read or written. */
    public void onProgress(final Runnable listener) {
        onProgress = listener;
    }

    /** The length of the file; 0 if there is none, or if it cannot be opened. */
    public long lengthBytes() {
        try (Disk.File existing = disk.exists(name) ? disk.open(name) : null) {
            return existing == null ? 0 : existing.sizeBytes();
        } catch (final IOException reportedByRead) {
            return 0;
        }
    }

    /**
     * Passes on the records up to the first that is not intact, each as one array. Changes nothing.
     *
     * @throws IllegalStateException if the file has the format of a later build
     */
    public Found read(final Consumer<byte[]> records) {
        return readInPieces(content -> records.accept(content.takeRest()));
    }

    /** Like {@link #read}, but a record can be read only during its call. */
    public Found readInPieces(final Consumer<ByteSource> records) {
        return readThrough(stored -> stored, records);
    }

    /** The same for a file of this node that may not have been migrated yet. It stays as it is. */
    public Found readAsMigrated(final NodeId node, final Consumer<ByteSource> records) {
        return readThrough(stored -> Migration.ofStateFile(node, stored).orElse(stored), records);
    }

    private Found readThrough(final View view, final Consumer<ByteSource> records) {
        Found found;
        fault = Fault.OTHER;
        try {
            found = disk.exists(name) ? readExisting(view, records) : new Found(Condition.ABSENT, "");
        } catch (final IOException e) {
            found = new Found(Condition.DAMAGED, e.toString());
            fault = Fault.UNREADABLE;
        }
        keptEnding = found.condition() == Condition.DAMAGED ? DAMAGED_ENDING : "";
        return found;
    }

    private Found readExisting(final View view, final Consumer<ByteSource> records) throws IOException {
        try (Disk.File existing = disk.open(name)) {
            final FileBytes bytes = view.of(existing);
            final Optional<RecordFormat> header = RecordFormat.of(bytes);
            final AtomicLong readBytes = new AtomicLong();
            final Found found = RecordReader.read(bytes, disk.sectorBytes(), onProgress, record -> {
                readBytes.addAndGet(record.remainingBytes());
                records.accept(record);
            });
            if (found.condition() == Condition.DAMAGED || !header.orElseThrow().isContinued()) {
                return found;
            }
            final Optional<String> ofLog =
                    log.readRest(name, header.orElseThrow().salt(), readBytes.get(), records);
            fault = ofLog.isPresent() ? Fault.LOG : Fault.OTHER;
            return ofLog.map(damage -> new Found(Condition.DAMAGED, damage)).orElse(found);
        }
    }

    public Fault fault() {
        return fault;
    }

    /** Tells this file from the earlier ones of its name. Known after {@link #replace}. */
    int salt() {
        return format.salt();
    }

    /** The length of all records without their headers. Known after {@link #replace}. */
    long contentBytes() {
        return contentBytes;
    }

    /** Says whether the last records may be only in the log. As for {@link #append}, call {@link #replace} first. */
    void markContinued(final boolean isContinued) throws IOException {
        resume();
        format = format.continued(isContinued);
        file.write(0, format.syncedUpTo(endOffset).fileHeader());
        file.sync();
    }

    /** Whether the file with this salt is on the medium, and may be continued in the log. */
    boolean needsLog(final int salt) throws IOException {
        if (!disk.exists(name)) {
            return false;
        }
        try (Disk.File existing = disk.open(name)) {
            final Optional<RecordFormat> header = RecordFormat.of(existing);
            // A process that has ended may have removed the mark without a sync.
            existing.sync();
            return header.map(found -> found.isContinued() && found.salt() == salt)
                    .orElse(true);
        }
    }

    /** Lets a continued file take its last records from the log, so that it can be moved. A damaged one stays. */
    public void makeWhole() throws IOException {
        if (!disk.exists(name)) {
            return;
        }
        try (Disk.File existing = disk.open(name)) {
            if (!RecordFormat.of(existing).filter(RecordFormat::isContinued).isPresent()) {
                return;
            }
        }
        final List<byte[]> first = new ArrayList<>();
        final Found found = readExisting(stored -> stored, record -> {
            if (first.isEmpty()) {
                first.add(record.takeRest());
            }
        });
        if (found.condition() != Condition.DAMAGED) {
            replaceFirst(first.get(0));
        }
    }

    /**
     * Adds one record that consists of these parts. Call {@link #replace} first, and again after an exception: if a
     * sync has failed, here or in an earlier process, the kernel may show bytes that it will never write.
     */
    public void append(final List<byte[]> parts) throws IOException {
        resume();
        final int length =
                Math.toIntExact(parts.stream().mapToLong(part -> part.length).sum());
        final long neededBytes = endOffset + length + 2 * RecordFormat.HEADER_BYTES;
        if (neededBytes > sizeBytes) {
            growTo(neededBytes);
            file.sync();
        }
        write(ByteSource.of(length, parts.iterator()::next));
        // In advance, so that the next record of this length needs no second sync.
        final long aheadBytes = Math.min(length, AHEAD_MAX_BYTES);
        if (neededBytes + 2 * aheadBytes > sizeBytes) {
            growTo(neededBytes + 2 * aheadBytes + Math.min(GROWTH_BYTES, 2 * neededBytes));
        }
        file.sync();
        // Shows that the record was complete, should it be damaged later. Within one sector, which no disk tears.
        file.write(0, format.syncedUpTo(endOffset).fileHeader());
    }

    /**
     * Replaces the file in one step by one with these records, the first of which should differ from that of earlier
     * files. A damaged file is kept with the ending {@code .damaged}.
     */
    public void replace(final List<byte[]> records) throws IOException {
        replace(records.get(0), records.stream().skip(1).map(ByteSource::of).toList());
    }

    /** The same with further records that are made while they are written. */
    public void replace(final byte[] first, final List<ByteSource> further) throws IOException {
        final long furtherBytes = further.stream()
                .mapToLong(record -> RecordFormat.HEADER_BYTES + (long) record.remainingBytes())
                .sum();
        replace(RecordFormat.of(first, furtherBytes), first, () -> {
            for (final ByteSource record : further) {
                write(record);
            }
        });
    }

    /** Replaces the file in one step by one with another first record. Fails if it is damaged. */
    public void replaceFirst(final byte[] first) throws IOException {
        final AtomicLong furtherBytes = new AtomicLong();
        readFurther(record -> furtherBytes.addAndGet(RecordFormat.HEADER_BYTES + (long) record.remainingBytes()));
        replace(
                RecordFormat.of(first, furtherBytes.get()),
                first,
                () -> readFurther(record -> {
                    try {
                        write(record);
                    } catch (final IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }));
    }

    private void readFurther(final Consumer<ByteSource> records) throws IOException {
        final AtomicLong count = new AtomicLong();
        final Found found = readExisting(stored -> stored, record -> {
            if (count.incrementAndGet() > 1) {
                records.accept(record);
            }
        });
        if (found.condition() == Condition.DAMAGED) {
            throw new IOException(this + " is damaged: " + found.detail());
        }
    }

    private void replace(final RecordFormat newFormat, final byte[] first, final FurtherRecords further)
            throws IOException {
        if (!keptEnding.isEmpty() && fault != Fault.UNREADABLE) {
            final String ending = keptEnding;
            keptEnding = "";
            try {
                makeWhole();
            } finally {
                keptEnding = ending;
            }
        }
        close();
        final String next = name + NEXT_ENDING;
        file = disk.open(next);
        try {
            fill(newFormat, first, further);
        } catch (final IOException | RuntimeException e) {
            // If the volume is full, the node's other files need the space.
            file.truncate(0);
            throw e;
        }
        if (!keptEnding.isEmpty() && disk.exists(name)) {
            String kept = name + keptEnding;
            for (int copy = 2; disk.exists(kept); copy++) {
                kept = name + keptEnding + "-" + copy;
            }
            disk.rename(name, kept);
        }
        keptEnding = "";
        fault = Fault.OTHER;
        disk.rename(next, name);
        disk.syncDirectory();
        log.release(name);
    }

    /** Deletes the file. Copies that were kept for an operator remain. */
    public void delete() throws IOException {
        close();
        disk.delete(name + NEXT_ENDING);
        if (disk.exists(name)) {
            disk.delete(name);
            disk.syncDirectory();
        }
        log.release(name);
    }

    /** The next {@link #replace} keeps the present file with this ending. */
    public void keepAs(final String ending) {
        keptEnding = ending;
    }

    private void growTo(final long lengthBytes) throws IOException {
        while (sizeBytes < lengthBytes) {
            final int length = (int) Math.min(RecordFormat.PIECE_BYTES, lengthBytes - sizeBytes);
            file.write(sizeBytes, new byte[length]);
            sizeBytes += length;
        }
    }

    private void fill(final RecordFormat newFormat, final byte[] first, final FurtherRecords further)
            throws IOException {
        file.truncate(0);
        format = newFormat;
        file.write(0, format.fileHeader());
        endOffset = RecordFormat.FILE_HEADER_BYTES;
        contentBytes = 0;
        write(ByteSource.of(first));
        further.write();
        sizeBytes = endOffset;
        growTo(endOffset + RecordFormat.HEADER_BYTES);
        file.sync();
    }

    /** The header is written as soon as the checksum is known, which is before the last piece. */
    private void write(final ByteSource content) throws IOException {
        final int length = content.remainingBytes();
        final CRC32C checksum = new CRC32C();
        long offset = endOffset + RecordFormat.HEADER_BYTES;
        do {
            // A piece ends with its sector, so that a piece that was never written leaves a blank one.
            final byte[] piece = content.takeUpTo(RecordFormat.PIECE_BYTES - (int) (offset % disk.sectorBytes()));
            checksum.update(piece);
            if (piece.length == length) {
                // One system call for a short record.
                final ByteBuffer whole = ByteBuffer.allocate(RecordFormat.HEADER_BYTES + length);
                file.write(
                        endOffset,
                        whole.put(format.header(endOffset, length, checksum))
                                .put(piece)
                                .array());
            } else {
                if (content.remainingBytes() == 0) {
                    file.write(endOffset, format.header(endOffset, length, checksum));
                }
                file.write(offset, piece);
            }
            offset += piece.length;
            onProgress.run();
        } while (content.remainingBytes() > 0);
        endOffset = offset;
        contentBytes += length;
    }

    /** Opens a file again that was closed after {@link #replace}. */
    private void resume() throws IOException {
        if (file == null) {
            if (!disk.exists(name)) {
                throw new IOException(this + " is gone");
            }
            file = disk.open(name);
            if (file.sizeBytes() < endOffset) {
                throw new IOException(this + " has become shorter");
            }
        }
    }

    /** Closes the file if it is open. A later {@link #append} opens it again. */
    public void close() throws IOException {
        final Disk.File open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }

    /** The path of the file. */
    @Override
    public String toString() {
        return disk.pathOf(name);
    }
}
