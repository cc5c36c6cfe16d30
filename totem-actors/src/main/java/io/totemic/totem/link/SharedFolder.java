/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.files.PrivateFiles;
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
import java.util.Comparator;
import java.util.Map;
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

    private static volatile Object ownUser;

    private SharedFolder() {}

    /**
     * Creates a directory that no other user can enter.
     *
     * @throws IOException also if anything has that name already
     */
    public static void createPrivate(final Path directory) throws IOException {
        PrivateFiles.createDirectory(directory);
    }

    /** Whether this entry exists, is not a link, and belongs to the user of this process. */
    public static boolean isOwn(final Path entry) {
        try {
            return ownerOf(entry).equals(ownUser(entry)) && !Files.isSymbolicLink(entry);
        } catch (final IOException absent) {
            return false;
        }
    }

    /** A number where there is one: the name would come from a disk or a directory server, and the ring would wait. */
    private static Object ownerOf(final Path entry) throws IOException {
        return entry.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(entry, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                : Files.getOwner(entry, LinkOption.NOFOLLOW_LINKS);
    }

    /** Taken from a new file, because the user of a container often has no name to look up. */
    private static Object ownUser(final Path beside) throws IOException {
        if (ownUser == null) {
            final Path probe = Files.createTempFile(beside.toAbsolutePath().getParent(), ".totemic-", "");
            try {
                ownUser = ownerOf(probe);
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
                removeFrom(secure, directory);
            } else {
                removeByPaths(directory);
            }
        } catch (final IOException | DirectoryIteratorException | UncheckedIOException kept) {
            LOG.debug("{} cannot be removed: {}", directory, kept.toString());
        }
    }

    /** Works on open directories, so that it is not misled if a name is exchanged meanwhile. */
    private static void removeFrom(final SecureDirectoryStream<Path> parent, final Path path) throws IOException {
        final Path name = path.getFileName();
        try (SecureDirectoryStream<Path> directory = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            if (!isOwn(directory, path)) {
                return;
            }
            for (final Path entry : directory) {
                final Path child = entry.getFileName();
                if (directory
                        .getFileAttributeView(child, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .readAttributes()
                        .isDirectory()) {
                    removeFrom(directory, path.resolve(child));
                } else {
                    directory.deleteFile(child);
                }
            }
        }
        parent.deleteDirectory(name);
    }

    /** An open directory tells its owner only by name. So its path is asked, and must lead to the same file. */
    private static boolean isOwn(final SecureDirectoryStream<Path> open, final Path path) throws IOException {
        final Object key = open.getFileAttributeView(PosixFileAttributeView.class)
                .readAttributes()
                .fileKey();
        return Files.readAttributes(path, "unix:uid,fileKey", LinkOption.NOFOLLOW_LINKS)
                .equals(Map.of("uid", ownUser, "fileKey", key));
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
