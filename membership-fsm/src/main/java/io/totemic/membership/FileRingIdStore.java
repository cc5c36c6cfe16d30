/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The file {@code ringid_<node id>} in the state directory: a {@link CheckedFile} that begins with Corosync's 8 bytes.
 *
 * <p>Differs from Corosync: without a file, the sequence starts at the time of day instead of 0. Otherwise a node that
 * has lost its disk, and meets only nodes that know none of its rings, could reuse the id of a ring on which others
 * still are.
 */
public final class FileRingIdStore implements RingIdStore {

    private final CheckedFile file;
    private final Executor blocking;
    private final LongSupplier timeOfDayMs;
    private boolean isWritten;
    private long written;

    /**
     * Creates a store in {@code directory}, which is created if it does not exist.
     *
     * @param blocking executes the writes
     * @param timeOfDayMs time in ms since a fixed date. Sequences increase by less than one per ms, so it is ahead of
     *     all of them
     * @throws UncheckedIOException if the directory cannot be created
     */
    public FileRingIdStore(
            final Path directory, final NodeId node, final Executor blocking, final LongSupplier timeOfDayMs) {
        this(StateFiles.in(directory), node, blocking, timeOfDayMs);
        try {
            Files.createDirectories(directory);
        } catch (final IOException e) {
            throw new UncheckedIOException("state directory " + directory + " cannot be created: " + e.getMessage(), e);
        }
    }

    /** The same among these files. */
    public FileRingIdStore(
            final StateFiles files, final NodeId node, final Executor blocking, final LongSupplier timeOfDayMs) {
        this.timeOfDayMs = timeOfDayMs;
        this.blocking = blocking;
        file = fileOf(files, node);
    }

    /** The file of this node. */
    public static CheckedFile fileOf(final StateFiles files, final NodeId node) {
        return new CheckedFile(files, "ringid_" + node, Long.BYTES);
    }

    @Override
    public long load() {
        return file.read().map(ByteBuffer::getLong).orElseGet(timeOfDayMs::getAsLong);
    }

    @Override
    public void persist(final long seq, final Consumer<Throwable> onDone) {
        blocking.execute(() -> {
            Throwable failure = null;
            try {
                write(seq);
            } catch (final IOException | RuntimeException | Error e) {
                // The caller waits for the result, whatever the failure is.
                failure = e;
            }
            onDone.accept(failure);
        });
    }

    /** Writes may be executed out of order. A late one must not replace a younger sequence on disk. */
    private synchronized void write(final long seq) throws IOException {
        if (isWritten && !RingId.isYounger(seq, written)) {
            return;
        }
        file.write(content -> content.putLong(seq));
        written = seq;
        isWritten = true;
    }
}
