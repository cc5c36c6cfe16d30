/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import io.totemic.files.PrivateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.trace.TraceLines;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/**
 * The file of one life of a node. What has been flushed is kept even if the process is killed.
 *
 * <p>It begins with two lines of text: {@code totemic-recorder 1}, followed by the lengths in bytes of this header, of
 * the part for events and of the part for frames; and the header of a trace. Zeros fill the rest of the header. Both
 * parts consist of {@link RecordedLines}. They are separate so that a flood of frames does not displace the events of
 * the last hours.
 */
final class RecorderFile implements AutoCloseable {

    /** First words of a file. */
    static final String MAGIC = "totemic-recorder 1";

    /** Begins the names of these files, followed by the node id, an underscore and the start time in ms. */
    static final String PREFIX = "recorder_";

    private static final int HEADER_UNIT_BYTES = 1024;
    private static final int LENGTHS_MAX_BYTES = 64;
    private static final int EVENTS_BYTES = 2 * 1024 * 1024;
    private static final int FRAMES_BYTES = 4 * 1024 * 1024;
    private static final int ZEROS_BYTES = 64 * 1024;

    /** The recorder leaves this much space to the files that the node needs. */
    private static final int SPARED_BYTES = 1024 * 1024;

    private final FileChannel channel;
    private final FilePart eventsPart;
    private final FilePart framesPart;
    private final RecordedLines events;
    private final RecordedLines frames;

    private RecorderFile(final FileChannel channel, final int headerBytes, final long salt) {
        this.channel = channel;
        eventsPart = new FilePart(channel, headerBytes);
        framesPart = new FilePart(channel, (long) headerBytes + EVENTS_BYTES);
        events = new RecordedLines(eventsPart, EVENTS_BYTES, salt);
        frames = new RecordedLines(framesPart, FRAMES_BYTES, salt);
    }

    /**
     * Creates the file of a life that began at {@code began}. Locks it until it is closed or the process ends.
     *
     * @throws IOException if there is no space for the whole file, among other reasons
     */
    static RecorderFile create(final Path directory, final NodeId node, final Instant began, final String clusterName)
            throws IOException {
        PrivateFiles.createDirectories(directory);
        if (Files.getFileStore(directory).getUsableSpace() < EVENTS_BYTES + FRAMES_BYTES + SPARED_BYTES) {
            throw new IOException("its file system is full");
        }
        final long startedMs = began.toEpochMilli();
        final Path file = KeptLives.next(directory, PREFIX + node + "_", startedMs);
        final FileChannel channel = PrivateFiles.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            channel.lock();
            final OutputStream out = Channels.newOutputStream(channel);
            final byte[] header = header(node, began, clusterName, EVENTS_BYTES, FRAMES_BYTES);
            out.write(header);
            // Written and not only reserved: the recorder is to work when the disk has become full.
            final byte[] zeros = new byte[ZEROS_BYTES];
            for (int done = 0; done < EVENTS_BYTES + FRAMES_BYTES; done += ZEROS_BYTES) {
                out.write(zeros);
            }
            return new RecorderFile(channel, header.length, startedMs);
        } catch (final IOException failure) {
            channel.close();
            Files.deleteIfExists(file);
            throw failure;
        }
    }

    /** The header of a file with parts of these lengths. */
    static byte[] header(
            final NodeId node,
            final Instant began,
            final String clusterName,
            final int eventsBytes,
            final int framesBytes) {
        final long baseNs = began.getEpochSecond() * 1_000_000_000L + began.getNano();
        final byte[] trace = TraceLines.header(node, began.toEpochMilli(), baseNs, clusterName)
                .getBytes(StandardCharsets.US_ASCII);
        final int length =
                (LENGTHS_MAX_BYTES + trace.length + HEADER_UNIT_BYTES) / HEADER_UNIT_BYTES * HEADER_UNIT_BYTES;
        final byte[] lengths = (MAGIC + " " + length + " " + eventsBytes + " " + framesBytes + "\n")
                .getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(length)
                .put(lengths)
                .put(trace)
                .put((byte) '\n')
                .array();
    }

    /** Appends a line to the part for events or to the part for frames. */
    void append(final boolean isFrequent, final String line) {
        (isFrequent ? frames : events).append(line, events.written() + frames.written());
    }

    /** Number of lines in the part for events, including those that have been overwritten. */
    long eventsWritten() {
        return events.written();
    }

    /** Hands the lines so far to the kernel. May block. */
    void flush() {
        eventsPart.flush();
        framesPart.flush();
    }

    /** Returns when the flushed lines are on disk, so that they survive the end of the host. Safe from any thread. */
    void sync() throws IOException {
        channel.force(false);
    }

    /** Releases the lock. The last lines stay in the page cache until the kernel writes them. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
