/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.files;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * The two things that Totemic asks of a file system and that Windows lacks: modes, and directories that can be synced.
 * On Windows, a file has the access rights of its folder.
 */
@InternalApi
public final class PrivateFiles {

    private PrivateFiles() {}

    /** Whether the file system of this path has the modes of POSIX. */
    public static boolean hasModes(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Opens a file. If that creates it, only its owner can read and write it. */
    public static FileChannel open(final Path file, final OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.copyOf(List.of(options)), mode(file, "rw-------"));
    }

    /** Creates a directory that no other user can enter, and fails if anything has that name already. */
    public static Path createDirectory(final Path directory) throws IOException {
        return Files.createDirectory(directory, mode(directory, "rwx------"));
    }

    /**
     * The same with its parents, which get the usual mode, and so that a power failure loses none of them. A directory
     * that exists stays as it is.
     */
    public static void createDirectories(final Path directory) throws IOException {
        createDurably(directory.toAbsolutePath(), PrivateFiles::syncDirectory, mode(directory, "rwx------"));
    }

    /** The same for a directory that gets the usual mode too. */
    public static void createOpenDirectories(final Path directory) throws IOException {
        createDurably(directory.toAbsolutePath(), PrivateFiles::syncDirectory);
    }

    /** Makes the names in a directory durable. */
    interface Sync {
        void of(Path directory) throws IOException;
    }

    static void createDurably(final Path directory, final Sync sync, final FileAttribute<?>... mode)
            throws IOException {
        final Path parent = directory.getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return;
        }
        createDurably(parent, sync);
        Files.createDirectories(directory, mode);
        try {
            sync.of(parent);
        } catch (final AccessDeniedException unreadable) {
            // A user may be allowed to create names in a directory, but not to open it. Nothing can sync it then.
        }
    }

    /** Keeps other users out of a directory, if it exists and belongs to this user. */
    public static void closeToOthers(final Path directory) {
        if (hasModes(directory)) {
            try {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            } catch (final IOException absentOrForeign) {
                // The mode is then up to its owner, and some volumes have no modes that can be changed.
            }
        }
    }

    private static FileAttribute<?>[] mode(final Path path, final String mode) {
        return hasModes(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Makes the names in a directory durable. Does nothing on Windows, where a directory cannot be opened. */
    public static void syncDirectory(final Path directory) throws IOException {
        if (hasModes(directory)) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                force(directory, channel);
            }
        }
    }

    /** The same for a directory that is open. */
    public static void force(final Path directory, final FileChannel channel) throws IOException {
        try {
            channel.force(true);
        } catch (final IOException e) {
            throw FolderSyncException.isLackOfSupport(e) ? new FolderSyncException(directory, e) : e;
        }
    }
}
