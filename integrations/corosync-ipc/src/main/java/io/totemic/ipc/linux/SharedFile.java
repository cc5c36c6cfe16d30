/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import io.totemic.ipc.core.SharedRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** A file that another process maps into its memory. Buffers passed to it must be outside the heap. */
public final class SharedFile extends Descriptor implements SharedRing.Memory {

    private static final int OWNER_ONLY = 0600;
    private static final long NOT_MAPPED = 0;

    private final int bytes;
    private long mapped = NOT_MAPPED;

    private SharedFile(final int number, final int bytes) {
        super(number);
        this.bytes = bytes;
    }

    /**
     * Creates a file of zeros that only its owner can access. All its blocks are allocated at once: if memory ran out
     * later, the other process would be killed.
     *
     * @throws IOException if there is no space for it, or this process may not change its owner
     */
    public static SharedFile create(final Path path, final int bytes, final int uid, final int gid) throws IOException {
        final int number =
                LibC.open(path.toString(), LibC.O_RDWR | LibC.O_CREAT | LibC.O_EXCL | LibC.SOCK_CLOEXEC, OWNER_ONLY);
        if (number < 0) {
            throw new IOException(path + " cannot be created (errno " + LibC.errno() + ")");
        }
        final SharedFile file = new SharedFile(number, bytes);
        final int full = LibC.posix_fallocate(number, 0, bytes);
        if (full != 0 || LibC.fchown(number, uid, gid) != 0) {
            file.close();
            throw new IOException(
                    full != 0
                            ? "there is no room for " + path + " (errno " + full + "); free some space there"
                            : path + " cannot be given to user " + uid + " (errno " + LibC.errno() + ")");
        }
        return file;
    }

    /**
     * Opens the file of another process.
     *
     * @throws IOException if the file cannot be opened
     */
    static SharedFile open(final Path path, final int bytes) throws IOException {
        final int number =
                LibC.open(path.toString(), LibC.O_RDWR | LibC.O_NOFOLLOW | LibC.SOCK_NONBLOCK | LibC.SOCK_CLOEXEC, 0);
        if (number < 0) {
            throw new IOException(path + " cannot be opened (errno " + LibC.errno() + ")");
        }
        return new SharedFile(number, bytes);
    }

    /**
     * Opens a file that a client has created, and removes its name.
     *
     * @throws IOException unless it is a plain file of that user, with no other name
     */
    public static SharedFile adopt(final Path path, final int uid) throws IOException {
        final SharedFile file = open(path, 0);
        try {
            // Of the file that is open: the name may lead to another one by now.
            final Map<String, Object> found =
                    Files.readAttributes(Path.of("/proc/self/fd/" + file.number()), "unix:uid,nlink,isRegularFile");
            if (!found.equals(Map.of("uid", uid, "nlink", 1, "isRegularFile", true))) {
                throw new IOException(path + " is not a plain file of user " + uid);
            }
            Files.deleteIfExists(path);
            return file;
        } catch (final IOException refused) {
            file.close();
            throw refused;
        }
    }

    /** The semaphore at that offset of the file. */
    public SharedSemaphore semaphore(final int offset) throws IOException {
        final long address = LibC.mmap(0, bytes, LibC.PROT_READ_AND_WRITE, LibC.MAP_SHARED, number(), 0);
        if (address == -1) {
            throw new IOException("a semaphore cannot be mapped (errno " + LibC.errno() + ")");
        }
        mapped = address;
        return new SharedSemaphore(address + offset);
    }

    @Override
    public boolean read(final int from, final UnsafeBuffer target, final int at, final int length) {
        target.boundsCheck(at, length);
        return LibC.pread(number(), target.addressOffset() + at, length, from) == length;
    }

    @Override
    public boolean write(final int to, final UnsafeBuffer source, final int at, final int length) {
        source.boundsCheck(at, length);
        return LibC.pwrite(number(), source.addressOffset() + at, length, to) == length;
    }

    @Override
    public void close() {
        if (mapped != NOT_MAPPED) {
            LibC.munmap(mapped, bytes);
            mapped = NOT_MAPPED;
        }
        super.close();
    }
}
