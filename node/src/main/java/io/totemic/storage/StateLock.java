/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.files.PrivateFiles;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Lets one process at a time use the files of a node id in a state directory. The kernel ends it with the process. */
@InternalApi
public final class StateLock implements AutoCloseable {
    /** A process loses its lock when it closes any descriptor of the file, so it must not open one twice. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel channel;

    private StateLock(final Path path, final FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Takes the lock; empty if a node or a command has it. The directory must exist. */
    public static Optional<StateLock> tryAcquire(final Path directory, final NodeId node) throws IOException {
        final Path path = pathOf(directory.toRealPath(), node);
        if (!HELD.add(path)) {
            return Optional.empty();
        }
        FileChannel channel = null;
        boolean isTaken = false;
        try {
            channel = PrivateFiles.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            isTaken = channel.tryLock() != null;
            return isTaken ? Optional.of(new StateLock(path, channel)) : Optional.empty();
        } finally {
            if (!isTaken) {
                release(path, channel);
            }
        }
    }

    /** Whether a node or a command has the lock. Creates no file. */
    public static boolean isHeld(final Path directory, final NodeId node) throws IOException {
        if (!Files.isWritable(pathOf(directory, node))) {
            return false;
        }
        final Optional<StateLock> lock = tryAcquire(directory, node);
        lock.ifPresent(StateLock::close);
        return lock.isEmpty();
    }

    /** The file that is locked. */
    public static Path pathOf(final Path directory, final NodeId node) {
        return directory.resolve("lock_" + node);
    }

    private static void release(final Path path, final FileChannel channel) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            HELD.remove(path);
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (channel.isOpen()) {
                release(path, channel);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
