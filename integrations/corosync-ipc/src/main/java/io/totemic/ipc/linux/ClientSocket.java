/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

/** The socket of one client. No method blocks. */
public final class ClientSocket extends Descriptor {

    /** The other end was closed, or the connection has failed. */
    public static final int ENDED = -1;

    /**
     * The process at the other end.
     *
     * @param pid its process id
     * @param uid its user id
     * @param gid its group id
     */
    public record Peer(int pid, int uid, int gid) {}

    private static final int BUFFER_BYTES = 16 * 1024;

    /** All clients are served by one thread. */
    private static final ThreadLocal<NativeMemory> BUFFER =
            ThreadLocal.withInitial(() -> new NativeMemory(BUFFER_BYTES));

    private final Peer peer;

    ClientSocket(final int number, final Peer peer) {
        super(number);
        this.peer = peer;
    }

    /** The process at the other end. */
    public Peer peer() {
        return peer;
    }

    /** Reads at most {@code length} available bytes. Returns how many, or {@link #ENDED}. */
    public int receive(final byte[] target, final int at, final int length) {
        final NativeMemory buffer = BUFFER.get();
        final int received =
                result(LibC.recv(number(), buffer.address(), Math.min(length, BUFFER_BYTES), LibC.MSG_DONTWAIT), true);
        if (received > 0) {
            buffer.buffer().getBytes(0, target, at, received);
        }
        return received;
    }

    /** Reads and discards the available bytes. Returns how many, or {@link #ENDED}. */
    public int drain() {
        return result(LibC.recv(number(), BUFFER.get().address(), BUFFER_BYTES, LibC.MSG_DONTWAIT), true);
    }

    /** Sends as many of {@code length} bytes as there is room for. Returns how many, or {@link #ENDED}. */
    public int send(final byte[] source, final int from, final int length) {
        final NativeMemory buffer = BUFFER.get();
        final int count = Math.min(length, BUFFER_BYTES);
        buffer.buffer().putBytes(0, source, from, count);
        return result(LibC.send(number(), buffer.address(), count, LibC.MSG_DONTWAIT | LibC.MSG_NOSIGNAL), false);
    }

    /**
     * Sends up to {@code count} bytes whose values have no meaning. Returns how many there was room for, or
     * {@link #ENDED}.
     */
    public int signal(final int count) {
        return result(
                LibC.send(
                        number(),
                        BUFFER.get().address(),
                        Math.min(count, BUFFER_BYTES),
                        LibC.MSG_DONTWAIT | LibC.MSG_NOSIGNAL),
                false);
    }

    private static int result(final long returned, final boolean isZeroTheEnd) {
        if (returned > 0 || (returned == 0 && !isZeroTheEnd)) {
            return (int) returned;
        }
        if (returned < 0) {
            final int errno = LibC.errno();
            if (errno == LibC.EAGAIN || errno == LibC.EINTR) {
                return 0;
            }
        }
        return ENDED;
    }
}
