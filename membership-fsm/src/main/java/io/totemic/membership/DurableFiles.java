/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.files.FileFailures;
import io.totemic.files.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Files of mode 0600 in the file system. New content is written to a second file, which is synced and renamed. If there
 * is no space for that, a short file that keeps its length is overwritten in place.
 */
record DurableFiles(Path directory) implements StateFiles {
    /** Far more than any of these files has. What is longer is cut off, and so counts as damaged. */
    private static final int LENGTH_MAX_BYTES = 16 * 1024 * 1024;

    /** A disk writes a sector completely or not at all. */
    private static final int SECTOR_BYTES = 512;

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
            throw new UncheckedIOException("file " + pathOf(name) + " cannot be read: " + FileFailures.reasonOf(e), e);
        }
    }

    @Override
    public void write(final String name, final byte[] content) throws IOException {
        final Path next = directory.resolve(name + ".next");
        try {
            writeTo(next, content, StandardOpenOption.CREATE);
            Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException withoutSpace) {
            if (Files.isRegularFile(next, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(next);
            }
            if (!fitsInPlace(directory.resolve(name), content)) {
                throw withoutSpace;
            }
            writeTo(directory.resolve(name), content, StandardOpenOption.WRITE);
        }
        PrivateFiles.syncDirectory(directory);
    }

    private static boolean fitsInPlace(final Path file, final byte[] content) throws IOException {
        return content.length <= SECTOR_BYTES
                && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && Files.size(file) == content.length;
    }

    private static void writeTo(final Path file, final byte[] content, final OpenOption mode) throws IOException {
        try (FileChannel channel = PrivateFiles.open(file, mode, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            final ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(content.length);
            channel.force(true);
        }
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        if (Files.exists(directory.resolve(name))) {
            Files.move(directory.resolve(name), directory.resolve(newName), StandardCopyOption.ATOMIC_MOVE);
            PrivateFiles.syncDirectory(directory);
        }
    }

    @Override
    public String pathOf(final String name) {
        return directory.resolve(name).toString();
    }
}
