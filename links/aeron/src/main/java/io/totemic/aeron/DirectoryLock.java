/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/**
 * A locked file next to a driver's directory, which shows whether the node is running: the system releases the lock
 * when the process ends. Process ids do not show it, because containers that share a directory have separate ids.
 *
 * <p>The file is next to the directory because the driver removes everything inside. A lock belongs to the whole JVM,
 * which loses it when it closes <em>any</em> channel to the file. So a file that is locked here is never opened again.
 */
final class DirectoryLock {

    static final String SUFFIX = ".lock";

    /** Channels of the locked files, by directory; guarded by the class. */
    private static final Map<Path, FileChannel> HELD = new HashMap<>();

    private DirectoryLock() {}

    /** The lock file of a directory. */
    static Path fileOf(final Path directory) {
        return directory.resolveSibling(directory.getFileName() + SUFFIX);
    }

    /**
     * Creates the file of a new directory and locks it.
     *
     * @return false if another process took it for a leftover in between; then the directory needs another name
     * @throws IOException if it cannot be locked, for instance because the file system has no locks; then no file is
     *     left
     */
    static synchronized boolean create(final Path directory) throws IOException {
        try {
            return lock(directory, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (final IOException refused) {
            Files.deleteIfExists(fileOf(directory));
            throw refused;
        }
    }

    /**
     * Locks the existing file of a directory.
     *
     * @return false if the node of the directory is running
     * @throws IOException if that cannot be determined
     */
    static synchronized boolean seize(final Path directory) throws IOException {
        return !HELD.containsKey(directory) && lock(directory, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean lock(final Path directory, final OpenOption... how) throws IOException {
        final Path file = fileOf(directory);
        final FileChannel channel = FileChannel.open(file, how);
        boolean isToBeKept = false;
        try {
            // If another process removed the file in between, the lock is on a deleted file.
            final boolean isLocked = channel.tryLock() != null && Files.exists(file);
            isToBeKept = isLocked;
            return isLocked;
        } catch (final OverlappingFileLockException lockedInThisJvm) {
            // Locked by this class under another class loader.
            isToBeKept = true;
            return false;
        } finally {
            if (isToBeKept) {
                HELD.put(directory, channel);
            } else {
                channel.close();
            }
        }
    }

    /** Removes the file of a directory that no longer exists, and releases its lock; does nothing if there is none. */
    static synchronized void release(final Path directory) throws IOException {
        final FileChannel channel = HELD.remove(directory);
        if (channel != null) {
            try (channel) {
                Files.deleteIfExists(fileOf(directory));
            }
        }
    }
}
