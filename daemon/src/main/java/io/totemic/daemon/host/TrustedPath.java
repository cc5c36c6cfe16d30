/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.host;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Keeps a node that runs as root from writing where another user has prepared the way: in a folder such as
 * {@code /tmp}, anybody can take a name first, and make it lead anywhere.
 */
public final class TrustedPath {
    private static final int WRITABLE_BY_ALL = 0002;
    private static final int LINKS_MAX = 40;

    private TrustedPath() {}

    /** Whether this process runs as root. */
    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /**
     * Checks the parts of a path that exist, and the entries of a directory to which all users can write.
     *
     * @throws IOException if one of them is in a shared folder and belongs to a third user, or is a misleading link
     */
    public static void check(final Path path) throws IOException {
        if (!isRoot()) {
            return;
        }
        checkParts(path.toAbsolutePath(), LINKS_MAX);
        if (Files.isDirectory(path) && isShared(path)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (final Path entry : entries) {
                    checkOwner(entry);
                }
            }
        }
    }

    private static void checkParts(final Path path, final int linksLeft) throws IOException {
        for (Path part = path; part.getParent() != null; part = part.getParent()) {
            if (Files.exists(part, LinkOption.NOFOLLOW_LINKS) && isShared(part.getParent())) {
                checkOwner(part);
            }
            if (Files.isSymbolicLink(part)) {
                checkLink(part);
                if (linksLeft == 0) {
                    throw new IOException(part + " is a loop of links");
                }
                checkParts(part.resolveSibling(Files.readSymbolicLink(part)), linksLeft - 1);
            }
        }
    }

    /** In any folder, such as one for the logs of a group: a user's link may lead root only to what is that user's. */
    private static void checkLink(final Path link) throws IOException {
        final Object owner = Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        if (!owner.equals(0) && !(Files.exists(link) && owner.equals(Files.getAttribute(link, "unix:uid")))) {
            throw new IOException(link + " is a link of user " + owner + " to what is not that user's: remove it");
        }
    }

    private static boolean isShared(final Path folder) throws IOException {
        return ((int) Files.getAttribute(folder, "unix:mode") & WRITABLE_BY_ALL) != 0;
    }

    /** The rule of the kernel's {@code fs.protected_symlinks}, which covers less and may be off. */
    private static void checkOwner(final Path entry) throws IOException {
        final Object owner = Files.getAttribute(entry, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        if (!owner.equals(0) && !owner.equals(Files.getAttribute(entry.getParent(), "unix:uid"))) {
            throw new IOException(entry + " belongs to user " + owner + ", in a folder to which all users can write:"
                    + " choose a place that only root can write to");
        }
    }
}
