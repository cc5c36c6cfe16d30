/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Files of mode 0600 in the file system. New content is written to a second file, which is synced and renamed. */
record DurableFiles(Path directory) implements StateFiles {
    /** Far more than any of these files has. What is longer is cut off, and so counts as damaged. */
    private static final int LENGTH_MAX_BYTES = 16 * 1024 * 1024;

    @Override
    public Optional<byte[]> read(final String name) {
        try (InputStream content = Files.newInputStream(directory.resolve(name))) {
            return Optional.of(content.readNBytes(LENGTH_MAX_BYTES));
        } catch (final NoSuchFileException absent) {
            return Optional.empty();
        } catch (final IOException e) {
            if (!Files.isDirectory(directory)) {
                return Optional.empty();
            }
            throw new UncheckedIOException("file " + pathOf(name) + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void write(final String name, final byte[] content) throws IOException {
        final String next = name + ".next";
        try (FileChannel channel = FileChannel.open(
                directory.resolve(next),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            final ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(content.length);
            channel.force(true);
        }
        move(next, name);
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        if (Files.exists(directory.resolve(name))) {
            move(name, newName);
        }
    }

    private void move(final String name, final String newName) throws IOException {
        Files.move(directory.resolve(name), directory.resolve(newName), StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel parent = FileChannel.open(directory, StandardOpenOption.READ)) {
            parent.force(true);
        }
    }

    @Override
    public String pathOf(final String name) {
        return directory.resolve(name).toString();
    }
}
