/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.LogBuffers;
import io.aeron.driver.buffer.RawLog;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** The memory for the log of one stream after another. It is mapped once, for both driver and client. */
final class LogFile {
    static final int PAGE_BYTES = 4096;

    private static final int BLOCK_BYTES = 64 * 1024;

    private final Path path;
    private final LogBuffers buffers;
    private final boolean isSparse;

    /**
     * Creates and maps the file.
     *
     * @param isSparse whether its pages are taken only at their first use
     * @throws IOException if there is no room, or no descriptor
     */
    LogFile(final Path path, final int termBytes, final boolean isSparse) throws IOException {
        this.path = Files.createFile(path);
        this.isSparse = isSparse;
        final long bytes = LogBufferDescriptor.computeLogLength(termBytes, PAGE_BYTES);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            if (!isSparse) {
                fill(file, bytes);
            }
            final UnsafeBuffer header = new UnsafeBuffer(new byte[LogBufferDescriptor.LOG_META_DATA_LENGTH]);
            LogBufferDescriptor.termLength(header, termBytes);
            LogBufferDescriptor.pageSize(header, PAGE_BYTES);
            file.seek(bytes - header.capacity());
            file.write(header.byteArray());
            buffers = new LogBuffers(path.toString());
            buffers.fileChannel().close();
        } catch (final IOException refused) {
            Files.deleteIfExists(path);
            throw refused;
        }
        // The client unmaps a log when its last user has gone.
        buffers.incRef();
        if (!isSparse) {
            // A process that locks its memory keeps only the pages that it has touched.
            buffers.preTouch();
        }
    }

    /** Writes zeros. Without room that is an exception, whereas a write to a mapping would be a memory fault. */
    static void fill(final RandomAccessFile file, final long bytes) throws IOException {
        final byte[] zeros = new byte[BLOCK_BYTES];
        for (long at = 0; at < bytes; at += BLOCK_BYTES) {
            file.write(zeros, 0, (int) Math.min(BLOCK_BYTES, bytes - at));
        }
    }

    /** Differs for each stream, or a client that is late in opening one that has ended would read the next one. */
    String nameFor(final long registration) {
        return path + "#" + registration;
    }

    int termBytes() {
        return buffers.termLength();
    }

    boolean isSparse() {
        return isSparse;
    }

    /** The view of the client. */
    LogBuffers forClient() {
        return buffers;
    }

    /** The view of the driver, which runs {@code onFree} once driver and client are both done with it. */
    RawLog forDriver(final long registration, final Runnable onFree) {
        return new Lent(nameFor(registration), onFree);
    }

    /** Makes the log as good as new. */
    void clear() {
        for (final UnsafeBuffer term : buffers.duplicateTermBuffers()) {
            term.setMemory(0, term.capacity(), (byte) 0);
        }
        buffers.metaDataBuffer().setMemory(0, LogBufferDescriptor.LOG_META_DATA_LENGTH, (byte) 0);
    }

    /** Unmaps and removes the file. */
    void delete() {
        buffers.close();
        // What is left goes with the directory.
        final var _ = path.toFile().delete();
    }

    private final class Lent implements RawLog {
        private final UnsafeBuffer[] terms = buffers.duplicateTermBuffers();
        private final String name;
        private final Runnable onFree;
        private boolean isFree;

        private Lent(final String name, final Runnable onFree) {
            this.name = name;
            this.onFree = onFree;
        }

        @Override
        public int termLength() {
            return termBytes();
        }

        @Override
        public UnsafeBuffer[] termBuffers() {
            return terms;
        }

        @Override
        public UnsafeBuffer metaData() {
            return buffers.metaDataBuffer();
        }

        @Override
        public ByteBuffer[] sliceTerms() {
            return Arrays.stream(terms).map(term -> term.byteBuffer().slice()).toArray(ByteBuffer[]::new);
        }

        @Override
        public String fileName() {
            return name;
        }

        /** The driver asks again after a refusal. */
        @Override
        public boolean free() {
            if (!isFree && !isUsedByClient()) {
                isFree = true;
                onFree.run();
            }
            return isFree;
        }

        private boolean isUsedByClient() {
            buffers.incRef();
            return buffers.decRef() > 1;
        }

        @Override
        public void close() {
            free();
        }
    }
}
