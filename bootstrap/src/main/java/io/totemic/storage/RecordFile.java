/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * A file that grows record by record, and can be replaced as a whole. What a method has written survives a power
 * failure when it returns. Each record is synced before the next is written, so only the last one can be torn.
 *
 * <p>Its methods block, and must be called one at a time.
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

    /** With which a file is kept that could not be trusted. */
    public static final String DAMAGED_ENDING = ".damaged";

    /** The file grows by zeros in these steps. A sync within them need not wait for the file system's journal. */
    private static final int GROWTH_BYTES = 64 * 1024;

    private static final int AHEAD_MAX_BYTES = 1024 * 1024;

    private final Disk disk;
    private final String name;
    private Disk.File file;
    private RecordFormat format;
    private long endOffset;
    private long sizeBytes;
    /** Under which the present file is kept when it is replaced; empty if it is not. */
    private String keptEnding = "";

    /** Refers to this file without opening it. */
    public RecordFile(final Disk disk, final String name) {
        this.disk = disk;
        this.name = name;
    }

    /**
     * Passes on the records up to the first that is not intact. Changes nothing.
     *
     * @throws IllegalStateException if the file has the format of a later build
     */
    public Found read(final Consumer<byte[]> records) {
        return readWithFormat((content, number) -> records.accept(content));
    }

    /** Like {@link #read}, and passes the number of the file's format with each record. */
    public Found readWithFormat(final ObjIntConsumer<byte[]> records) {
        Found found;
        try {
            found = disk.exists(name) ? readExisting(records) : new Found(Condition.ABSENT, "");
        } catch (final IOException e) {
            found = new Found(Condition.DAMAGED, e.toString());
        }
        keptEnding = found.condition() == Condition.DAMAGED ? DAMAGED_ENDING : "";
        return found;
    }

    private Found readExisting(final ObjIntConsumer<byte[]> records) throws IOException {
        try (Disk.File existing = disk.open(name)) {
            return RecordReader.read(existing, disk.sectorBytes(), records);
        }
    }

    /**
     * Adds a record. Call {@link #replace} first, and again after an exception: if a sync has failed,
     * here or in an earlier process, the kernel may show bytes that it will never write.
     */
    public void append(final byte[] content) throws IOException {
        final long neededBytes = endOffset + content.length + 2 * RecordFormat.HEADER_BYTES;
        if (neededBytes > sizeBytes) {
            growTo(neededBytes);
            file.sync();
        }
        write(content);
        // In advance, so that the next record of this length needs no second sync.
        final long aheadBytes = Math.min(content.length, AHEAD_MAX_BYTES);
        if (neededBytes + 2 * aheadBytes > sizeBytes) {
            growTo(neededBytes + 2 * aheadBytes + GROWTH_BYTES);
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
        replace(RecordFormat.LATEST, records);
    }

    /** The same in this format, 1 or 2. */
    public void replace(final int number, final List<byte[]> records) throws IOException {
        close();
        final String next = name + ".next";
        file = disk.open(next);
        try {
            fill(number, records);
        } catch (final IOException e) {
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
        disk.rename(next, name);
        disk.syncDirectory();
    }

    /** Deletes the file. Copies that were kept for an operator remain. */
    public void delete() throws IOException {
        close();
        disk.delete(name + ".next");
        if (disk.exists(name)) {
            disk.delete(name);
            disk.syncDirectory();
        }
    }

    /** The next {@link #replace} keeps the present file with this ending. */
    public void keepAs(final String ending) {
        keptEnding = ending;
    }

    private void growTo(final long lengthBytes) throws IOException {
        file.write(sizeBytes, new byte[Math.toIntExact(lengthBytes - sizeBytes)]);
        sizeBytes = lengthBytes;
    }

    private void fill(final int number, final List<byte[]> records) throws IOException {
        file.truncate(0);
        format = RecordFormat.of(number, records);
        file.write(0, format.fileHeader());
        endOffset = RecordFormat.FILE_HEADER_BYTES;
        for (final byte[] content : records) {
            write(content);
        }
        sizeBytes = endOffset;
        growTo(endOffset + RecordFormat.HEADER_BYTES);
        file.sync();
    }

    private void write(final byte[] content) throws IOException {
        file.write(endOffset, format.header(endOffset, content));
        file.write(endOffset + RecordFormat.HEADER_BYTES, content);
        endOffset += RecordFormat.HEADER_BYTES + (long) content.length;
    }

    /** Closes the file if it is open. */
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
