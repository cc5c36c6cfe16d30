/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.files.PrivateFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files so that nobody sees a part of one, and nobody else sees a secret, whatever the umask. */
final class WholeFile {

    static final String PUBLIC = "rw-r--r--";
    static final String SECRET = "rw-------";

    private WholeFile() {}

    /** Creates the file, or replaces it. One that exists keeps its owner, group and mode, which a node may need. */
    static void write(final Path file, final String text, final String mode) throws IOException {
        // A temporary file is readable only by its owner.
        final Path next = Files.createTempFile(file.getParent(), "." + file.getFileName(), "");
        try {
            try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
                Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
                channel.force(true);
            }
            if (PrivateFiles.hasModes(file)) {
                setAccess(next, file, mode);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private static void setAccess(final Path next, final Path replaced, final String mode) throws IOException {
        final PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
        if (Files.exists(replaced)) {
            final PosixFileAttributes old = Files.readAttributes(replaced, PosixFileAttributes.class);
            view.setOwner(old.owner());
            view.setGroup(old.group());
            view.setPermissions(old.permissions());
        } else {
            view.setPermissions(PosixFilePermissions.fromString(mode));
        }
    }
}
