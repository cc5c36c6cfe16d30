/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.membership.StateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps one file open after each write, so that it can be overwritten in place when the process has no free descriptor.
 * That file must fit into a sector, which a disk writes completely or not at all.
 */
final class FilesWithOneOpen implements StateFiles, AutoCloseable {

    private record Open(FileChannel channel, Object fileKey) {}

    private final StateFiles files;
    private final String openName;
    private final Path path;
    private final AtomicReference<Open> open = new AtomicReference<>();
    private volatile boolean isClosed;

    FilesWithOneOpen(final StateFiles files, final String openName) {
        this.files = files;
        this.openName = openName;
        path = Path.of(files.pathOf(openName));
    }

    @Override
    public void write(final String name, final byte[] content) throws IOException {
        try {
            files.write(name, content);
        } catch (final IOException failure) {
            if (name.equals(openName) && overwrite(content)) {
                return;
            }
            throw failure;
        }
        if (name.equals(openName)) {
            openAgain();
        }
    }

    /** False if the path no longer leads to the open file, which nobody would then read again. */
    private boolean overwrite(final byte[] content) {
        final Open file = open.get();
        try {
            if (file == null || !file.fileKey.equals(fileKey()) || file.channel.size() != content.length) {
                return false;
            }
            final boolean isWhole = file.channel.write(ByteBuffer.wrap(content), 0) == content.length;
            file.channel.force(true);
            return isWhole;
        } catch (final IOException alsoFailed) {
            return false;
        }
    }

    private void openAgain() {
        release();
        try {
            final Object key = fileKey();
            // Windows has no such key, and would not replace a file that is open.
            if (key != null) {
                open.set(new Open(FileChannel.open(path, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS), key));
            }
        } catch (final IOException withoutDescriptor) {
            // The content is stored, and the next write tries again.
        }
        if (isClosed) {
            release();
        }
    }

    private Object fileKey() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .fileKey();
    }

    private void release() {
        final Open file = open.getAndSet(null);
        try {
            if (file != null) {
                file.channel.close();
            }
        } catch (final IOException ignored) {
            // Each write was synced before it returned.
        }
    }

    @Override
    public Optional<byte[]> read(final String name) {
        return files.read(name);
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        files.rename(name, newName);
    }

    @Override
    public String pathOf(final String name) {
        return files.pathOf(name);
    }

    @Override
    public void close() {
        isClosed = true;
        release();
    }
}
