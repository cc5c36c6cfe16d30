/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.files.PrivateFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/** A directory of the file system. It is created with its first file, and only its owner can read that. */
@InternalApi
public final class FileDisk implements Disk {

    /** For each thread, the JDK keeps a native buffer as long as the longest array that it has passed to a channel. */
    private static final int SLICE_BYTES = 256 * 1024;

    private final Path directory;
    private final Executor blocking;
    private final LongConsumer onSync;

    /** Touches nothing yet. {@code blocking} runs the tasks. */
    public FileDisk(final Path directory, final Executor blocking) {
        this(directory, blocking, tookNs -> {});
    }

    /** The same, and tells {@code onSync} how many ns each sync of a file has taken. */
    public FileDisk(final Path directory, final Executor blocking, final LongConsumer onSync) {
        this.onSync = onSync;
        this.directory = directory.toAbsolutePath();
        this.blocking = blocking;
    }

    @Override
    public void execute(final Runnable task) {
        blocking.execute(task);
    }

    @Override
    public boolean exists(final String name) {
        // If that cannot be determined, opening the file tells why.
        return !Files.notExists(directory.resolve(name));
    }

    @Override
    public List<String> names() throws IOException {
        return NodeFolder.list(directory).stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }

    @Override
    public Disk.File open(final String name) throws IOException {
        PrivateFiles.createDirectories(directory);
        return new OpenFile(
                PrivateFiles.open(
                        directory.resolve(name),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE),
                onSync);
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        Files.move(directory.resolve(name), directory.resolve(newName), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(final String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public void syncDirectory() throws IOException {
        // The directory itself may be new.
        PrivateFiles.syncDirectory(directory);
        PrivateFiles.syncDirectory(directory.getParent());
    }

    @Override
    public String pathOf(final String name) {
        return directory.resolve(name).toString();
    }

    private record OpenFile(FileChannel channel, LongConsumer onSync) implements Disk.File {
        @Override
        public long sizeBytes() throws IOException {
            return channel.size();
        }

        @Override
        public byte[] read(final long offset, final int lengthBytes) throws IOException {
            final byte[] bytes = new byte[lengthBytes];
            int done = 0;
            while (done < lengthBytes) {
                final int read = channel.read(slice(bytes, done), offset + done);
                if (read < 0) {
                    throw new EOFException("the file ends at byte " + (offset + done));
                }
                done += read;
            }
            return bytes;
        }

        @Override
        public void write(final long offset, final byte[] bytes) throws IOException {
            int done = 0;
            while (done < bytes.length) {
                done += channel.write(slice(bytes, done), offset + done);
            }
        }

        private static ByteBuffer slice(final byte[] bytes, final int from) {
            return ByteBuffer.wrap(bytes, from, Math.min(SLICE_BYTES, bytes.length - from));
        }

        @Override
        public void truncate(final long sizeBytes) throws IOException {
            channel.truncate(sizeBytes);
        }

        @Override
        public void sync() throws IOException {
            final long beganNs = System.nanoTime();
            channel.force(false);
            onSync.accept(System.nanoTime() - beganNs);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
