/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.slf4j.Logger;

/**
 * A region of the recorder's file, written in batches. The file is not mapped into memory: a thread that waits for a
 * disk in a page fault keeps the JVM from its next safepoint, and so stops all threads. Not thread-safe.
 */
final class FilePart implements RecordedLines.Sink {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final int BATCH_BYTES = 64 * 1024;

    private final FileChannel channel;
    private final long offset;
    private final ByteBuffer batch = ByteBuffer.allocateDirect(BATCH_BYTES);
    private int batchPosition;
    private boolean isFailing;

    /** The region that begins at this offset of the file. */
    FilePart(final FileChannel channel, final long offset) {
        this.channel = channel;
        this.offset = offset;
    }

    @Override
    public void put(final int position, final ByteBuffer bytes) {
        if (position != batchPosition + batch.position() || bytes.remaining() > batch.remaining()) {
            flush();
            batchPosition = position;
        }
        batch.put(bytes);
    }

    /** Hands the batch to the kernel, which keeps it even if the process is killed. If that fails, it is lost. */
    void flush() {
        final int bytes = batch.flip().remaining();
        try {
            while (batch.hasRemaining()) {
                channel.write(batch, offset + batchPosition + batch.position());
                isFailing = false;
            }
        } catch (final IOException failure) {
            if (!isFailing) {
                isFailing = true;
                MAIN.warn(
                        "The flight recorder loses lines, because its file cannot be written: {}", failure.toString());
            }
        }
        batchPosition += bytes;
        batch.clear();
    }
}
