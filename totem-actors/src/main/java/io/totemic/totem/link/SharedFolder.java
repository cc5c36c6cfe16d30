/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Comparator;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Creates and removes entries of a folder to which other users can write, such as {@code /dev/shm}. A name proves
 * nothing there. So only what belongs to the user of this process is removed, and no link is ever followed.
 */
public final class SharedFolder {
    /** System property: a private directory in memory, which links prefer to the shared ones. */
    public static final String RUN_DIRECTORY_PROPERTY = "io.totemic.run-directory";

    private static final Logger LOG = NodeLoggers.get(SharedFolder.class);

    private static volatile UserPrincipal ownUser;

    private SharedFolder() {}

    /**
     * Creates a directory that no other user can enter.
     *
     * @throws IOException also if anything has that name already
     */
    public static void createPrivate(final Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectory(directory);
        }
    }

    /** Whether this entry exists, is not a link, and belongs to the user of this process. */
    public static boolean isOwn(final Path entry) {
        try {
            return Files.getOwner(entry, LinkOption.NOFOLLOW_LINKS).equals(ownUser(entry))
                    && !Files.isSymbolicLink(entry);
        } catch (final IOException absent) {
            return false;
        }
    }

    /** Taken from a new file, because the user of a container often has no name to look up. */
    private static UserPrincipal ownUser(final Path beside) throws IOException {
        if (ownUser == null) {
            final Path probe = Files.createTempFile(beside.toAbsolutePath().getParent(), ".totemic-", "");
            try {
                ownUser = Files.getOwner(probe, LinkOption.NOFOLLOW_LINKS);
            } finally {
                Files.deleteIfExists(probe);
            }
        }
        return ownUser;
    }

    /** Removes a directory of this user with all that is in it. Leaves anything else, and what cannot be removed. */
    public static void remove(final Path directory) {
        if (!isOwn(directory) || !Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (DirectoryStream<Path> parent =
                Files.newDirectoryStream(directory.toAbsolutePath().getParent())) {
            if (parent instanceof SecureDirectoryStream<Path> secure) {
                removeFrom(secure, directory.getFileName());
            } else {
                removeByPaths(directory);
            }
        } catch (final IOException | DirectoryIteratorException | UncheckedIOException kept) {
            LOG.debug("{} cannot be removed: {}", directory, kept.toString());
        }
    }

    /** Works on open directories, so that it is not misled if a name is exchanged meanwhile. */
    private static void removeFrom(final SecureDirectoryStream<Path> parent, final Path name) throws IOException {
        try (SecureDirectoryStream<Path> directory = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            if (!directory
                    .getFileAttributeView(PosixFileAttributeView.class)
                    .getOwner()
                    .equals(ownUser)) {
                return;
            }
            for (final Path entry : directory) {
                final Path child = entry.getFileName();
                if (directory
                        .getFileAttributeView(child, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .readAttributes()
                        .isDirectory()) {
                    removeFrom(directory, child);
                } else {
                    directory.deleteFile(child);
                }
            }
        }
        parent.deleteDirectory(name);
    }

    /** For systems other than Linux. The walk does not follow links either. */
    private static void removeByPaths(final Path directory) throws IOException {
        try (Stream<Path> entries = Files.walk(directory)) {
            for (final Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(entry);
            }
        }
    }
}
