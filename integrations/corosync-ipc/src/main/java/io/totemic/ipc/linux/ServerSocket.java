/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Listens on a local socket. An abstract name is released when the process ends for whatever reason; the file of a path
 * remains until it is deleted.
 */
public final class ServerSocket extends Descriptor {

    private static final int BACKLOG = 128;
    private static final int NAME_BYTES = 108;

    /** The length is part of an abstract name, and libqb uses the maximum length. */
    private static final int ADDRESS_BYTES = Short.BYTES + NAME_BYTES;

    private static final int PEER_BYTES = 3 * Integer.BYTES;

    private final NativeMemory scratch = new NativeMemory(PEER_BYTES + Integer.BYTES);
    private boolean isShort;

    private ServerSocket(final int number) {
        super(number);
    }

    /**
     * Opens a socket with an abstract name and listens.
     *
     * @throws IOException if the name is in use, or the socket cannot be opened
     */
    public static ServerSocket listen(final String name) throws IOException {
        // The NUL before the name makes it abstract.
        return listen("\0" + name, ADDRESS_BYTES, name);
    }

    /**
     * Opens a socket that clients find by its path and listens.
     *
     * @throws IOException if the file exists, or the socket cannot be opened
     */
    public static ServerSocket listen(final Path path) throws IOException {
        final String name = path.toString();
        return listen(name, Short.BYTES + name.length() + 1, name);
    }

    private static ServerSocket listen(final String path, final int addressBytes, final String name)
            throws IOException {
        final int number = LibC.socket(LibC.AF_UNIX, LibC.SOCK_STREAM | LibC.SOCK_NONBLOCK | LibC.SOCK_CLOEXEC, 0);
        if (number < 0) {
            throw new IOException("no socket can be opened (errno " + LibC.errno() + ")");
        }
        final NativeMemory address = new NativeMemory(ADDRESS_BYTES);
        address.buffer().putShort(0, (short) LibC.AF_UNIX, ByteOrder.nativeOrder());
        address.buffer().putBytes(Short.BYTES, path.getBytes(StandardCharsets.US_ASCII));
        if (LibC.bind(number, address.address(), addressBytes) != 0 || LibC.listen(number, BACKLOG) != 0) {
            final int errno = LibC.errno();
            LibC.close(number);
            throw new IOException(
                    errno == LibC.EADDRINUSE
                            ? "the local socket " + name + " is used by another process"
                            : "the local socket " + name + " cannot be opened (errno " + errno + ")");
        }
        return new ServerSocket(number);
    }

    /** Whether the last {@link #accept} lacked a descriptor or memory. The socket then stays readable. */
    public boolean isShort() {
        return isShort;
    }

    /** The next client that has connected; null if there is none. */
    public ClientSocket accept() {
        final int number = LibC.accept4(number(), 0, 0, LibC.SOCK_NONBLOCK | LibC.SOCK_CLOEXEC);
        final int errno = number < 0 ? LibC.errno() : 0;
        isShort = errno == LibC.EMFILE || errno == LibC.ENFILE || errno == LibC.ENOMEM;
        if (number < 0) {
            return null;
        }
        scratch.buffer().putInt(PEER_BYTES, PEER_BYTES);
        final int failed = LibC.getsockopt(
                number, LibC.SOL_SOCKET, LibC.SO_PEERCRED, scratch.address(), scratch.address() + PEER_BYTES);
        if (failed != 0) {
            LibC.close(number);
            return null;
        }
        return new ClientSocket(
                number,
                new ClientSocket.Peer(
                        scratch.buffer().getInt(0),
                        scratch.buffer().getInt(Integer.BYTES),
                        scratch.buffer().getInt(2 * Integer.BYTES)));
    }
}
