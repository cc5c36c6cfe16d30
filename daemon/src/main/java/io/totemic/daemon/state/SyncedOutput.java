/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Writes a file, and syncs on another thread meanwhile, so that little is left for the sync at the end. */
final class SyncedOutput implements AutoCloseable {

    private static final long SYNC_AFTER_BYTES = 32L << 20;

    private final FileOutputStream file;
    private FutureTask<Void> sync;
    private long unsyncedBytes;

    SyncedOutput(final Path path) throws IOException {
        file = new FileOutputStream(path.toFile());
    }

    void write(final byte[] bytes, final int offset, final int length) throws IOException {
        file.write(bytes, offset, length);
        unsyncedBytes += length;
        if (unsyncedBytes >= SYNC_AFTER_BYTES && (sync == null || sync.isDone())) {
            awaitSync();
            unsyncedBytes = 0;
            sync = new FutureTask<>(() -> {
                file.getFD().sync();
                return null;
            });
            new Thread(sync, "totemic-sync").start();
        }
    }

    /** Returns when all that was written is on disk. */
    void sync() throws IOException {
        awaitSync();
        file.getFD().sync();
    }

    /** The kernel reports a failed write to only one sync, so the outcome of each counts. */
    private void awaitSync() throws IOException {
        try {
            if (sync != null) {
                sync.get();
            }
        } catch (final ExecutionException e) {
            throw new IOException("the file cannot be synced: " + e.getCause().getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
