/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import java.io.Closeable;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A file without meaning that holds space for the other files of a node, in case the disk fills up. A write that finds
 * no space gets just what it needs, and the reserve takes that back as soon as another file has freed it. Giving up the
 * whole file would only feed whatever has filled the disk.
 *
 * <p>Its methods block, and are safe from any thread. Source: {@code docs/decisions/0196-disks-have-a-budget.md}.
 */
final class DiskReserve implements Closeable {
    /** Something that may need space, and can be repeated if it has failed. */
    interface Step<T> {
        T run() throws IOException;
    }

    private static final int PIECE_BYTES = 64 * 1024;

    /** Unwritten pages count against a limit on memory, and would later delay the syncs of other files at once. */
    private static final int SYNCED_EVERY_BYTES = 16 << 20;

    /** What a file system may need beside the bytes of a write. */
    private static final int OVERHEAD_BYTES = 16 * 1024;

    /** Another program may take the space first. An error with another cause stays, however often it is tried. */
    private static final int DRAWS_MAX = 3;

    /** States are small for a while when a node starts, so a reserve shrinks only after so many looks. */
    private static final int LOOKS_BEFORE_SHRINKING = 60;

    private final Disk disk;
    private final String name;
    private volatile Runnable onDrawn = () -> {};

    /** Null until there is a file. */
    private volatile Disk.File file;

    private volatile long heldBytes;
    private volatile long owedBytes;
    private int looksWithSurplus;
    private volatile boolean isClosed;

    /** Opens the reserve that an earlier process has left, if there is one. */
    DiskReserve(final Disk disk, final String name) throws IOException {
        this.disk = disk;
        this.name = name;
        if (disk.exists(name)) {
            file = disk.open(name);
            heldBytes = file.sizeBytes();
        }
    }

    /** Sets what runs, on the thread of a write, when that has used the reserve. */
    void onDrawn(final Runnable listener) {
        onDrawn = listener;
    }

    long heldBytes() {
        return heldBytes;
    }

    /** Runs a step that writes so many bytes. If it fails, it is repeated with space from the reserve. */
    <T> T cover(final long bytes, final Step<T> step) throws IOException {
        try {
            return step.run();
        } catch (final IOException failure) {
            try {
                return repeat(bytes + OVERHEAD_BYTES, step, failure);
            } finally {
                onDrawn.run();
            }
        }
    }

    private synchronized <T> T repeat(final long bytes, final Step<T> step, final IOException first)
            throws IOException {
        IOException failure = first;
        for (int draws = 0; draws < DRAWS_MAX && heldBytes > 0 && !isClosed; draws++) {
            final long drawn = Math.min(heldBytes, bytes);
            try {
                shrinkTo(heldBytes - drawn);
                owedBytes += drawn;
                return step.run();
            } catch (final IOException again) {
                failure = again;
            }
        }
        throw failure;
    }

    /** Another file has freed space. Takes back what writes have drawn, before another program takes it. */
    void takeBack() {
        if (owedBytes > 0) {
            growTo(heldBytes + owedBytes);
        }
    }

    /** Called at regular times. Returns whether the reserve has this size or more. */
    boolean keepAt(final long wantedBytes) {
        synchronized (this) {
            looksWithSurplus = heldBytes > 2 * wantedBytes ? looksWithSurplus + 1 : 0;
            try {
                if (looksWithSurplus >= LOOKS_BEFORE_SHRINKING && !isClosed) {
                    shrinkTo(wantedBytes);
                }
            } catch (final IOException triedAtTheNextLook) {
                looksWithSurplus = 0;
            }
        }
        return growTo(wantedBytes);
    }

    private void shrinkTo(final long bytes) throws IOException {
        file.truncate(bytes);
        heldBytes = bytes;
    }

    /** Piece by piece, so that a write that needs the reserve does not wait for all of it. */
    private boolean growTo(final long wantedBytes) {
        // A file system that compresses would hold no space for zeros.
        final RandomGenerator noise = new SplittableRandom(heldBytes);
        try {
            for (long left = wantedBytes - heldBytes; left > 0 && !isClosed; left = wantedBytes - heldBytes) {
                final byte[] piece = new byte[(int) Math.min(PIECE_BYTES, left)];
                noise.nextBytes(piece);
                append(piece);
                if (heldBytes % SYNCED_EVERY_BYTES < piece.length && owedBytes == 0) {
                    file.sync();
                }
            }
        } catch (final IOException noSpace) {
            return false;
        }
        return heldBytes >= wantedBytes;
    }

    private synchronized void append(final byte[] piece) throws IOException {
        if (file == null) {
            file = disk.open(name);
        }
        try {
            file.write(heldBytes, piece);
        } finally {
            final long nowBytes = file.sizeBytes();
            owedBytes = Math.max(0, owedBytes - (nowBytes - heldBytes));
            heldBytes = nowBytes;
        }
    }

    /** The file stays, so that the node can start on a full disk. Takes no lock, which a hung disk might hold. */
    @Override
    public void close() {
        isClosed = true;
        try {
            if (file != null) {
                file.close();
            }
        } catch (final IOException ignored) {
            // Its content has no meaning.
        }
    }
}
