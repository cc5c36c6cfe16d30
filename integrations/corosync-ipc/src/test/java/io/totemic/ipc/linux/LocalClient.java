/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Native;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.Handshake;
import io.totemic.ipc.core.SharedRing;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/** The client's end of a connection, with the behaviour of libqb. */
public final class LocalClient implements AutoCloseable {

    private static final int NAME_BYTES = 108;
    private static final int DATA_BYTES = Handshake.RING_BYTES;
    private static final long PATIENCE_NS = 20_000_000_000L;

    /** Functions of the C library that only a client needs. */
    private static final class Connecting {
        static {
            Native.register(Connecting.class, "c");
        }

        static native int connect(int descriptor, long address, int length);
    }

    private final ClientSocket socket;
    private final int errno;
    private final Path directory;
    private final SharedRing requests;
    private final SharedRing responses;
    private final SharedRing events;

    /** Connects, and performs the handshake. */
    public LocalClient(final String service) throws IOException {
        socket = new ClientSocket(
                LibC.socket(LibC.AF_UNIX, LibC.SOCK_STREAM | LibC.SOCK_CLOEXEC, 0), new ClientSocket.Peer(0, 0, 0));
        final NativeMemory address = new NativeMemory(2 + NAME_BYTES);
        address.buffer().putShort(0, (short) LibC.AF_UNIX);
        address.buffer().putBytes(3, service.getBytes(StandardCharsets.US_ASCII));
        if (Connecting.connect(socket.number(), address.address(), 2 + NAME_BYTES) != 0) {
            throw new IOException("nobody serves " + service + " (errno " + LibC.errno() + ")");
        }
        final UnsafeBuffer hello = new UnsafeBuffer(new byte[Handshake.REQUEST_BYTES]);
        hello.putInt(0, -1);
        hello.putInt(16, Handshake.MESSAGE_MAX_BYTES);
        socket.send(hello.byteArray(), 0, hello.capacity());
        final UnsafeBuffer answer = new UnsafeBuffer(new byte[Handshake.ANSWER_BYTES]);
        int received = 0;
        for (final long startNs = System.nanoTime(); received < answer.capacity(); ) {
            final int more = socket.receive(answer.byteArray(), received, answer.capacity() - received);
            if (more < 0 || System.nanoTime() - startNs > PATIENCE_NS) {
                throw new IOException("no answer from " + service);
            }
            received += more;
        }
        errno = -answer.getInt(16);
        final String first = text(answer, 40);
        directory = errno == 0 ? Path.of(first).getParent() : null;
        requests = errno == 0 ? ring(first) : null;
        responses = errno == 0 ? ring(text(answer, 4136)) : null;
        events = errno == 0 ? ring(text(answer, 8232)) : null;
    }

    private static String text(final UnsafeBuffer answer, final int at) {
        int end = at;
        while (answer.getByte(end) != 0) {
            end++;
        }
        return answer.getStringWithoutLengthAscii(at, end - at);
    }

    private static SharedRing ring(final String path) throws IOException {
        final SharedFile header = SharedFile.open(Path.of(path + "-header"), SharedRing.HEADER_BYTES);
        return new SharedRing(
                header,
                SharedFile.open(Path.of(path + "-data"), DATA_BYTES),
                DATA_BYTES,
                header.semaphore(SharedRing.SEMAPHORE_OFFSET),
                new SharedRing.Scratch(DATA_BYTES));
    }

    /** Why the connection was refused; 0 if it was accepted. */
    public int errno() {
        return errno;
    }

    /** The directory with the files of the connection. */
    public Path directory() {
        return directory;
    }

    /** Sends a request. */
    public void send(final byte[] request) {
        requests.write(request, request.length, null, 0, 0);
        requests.post();
        socket.signal(1);
    }

    /** Sends a request, and waits for the response. */
    public UnsafeBuffer call(final byte[] request) throws IOException {
        send(request);
        return await(responses);
    }

    /** Waits for the next event. */
    public UnsafeBuffer event() throws IOException {
        return await(events);
    }

    private static UnsafeBuffer await(final SharedRing ring) throws IOException {
        final long startNs = System.nanoTime();
        int length = ring.next();
        while (length == SharedRing.NONE) {
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                throw new IOException("nothing came");
            }
            LockSupport.parkNanos(50_000);
            length = ring.next();
        }
        final byte[] message = new byte[length];
        ring.copy(0, message, 0, length);
        ring.giveBack();
        return new UnsafeBuffer(message);
    }

    /** An empty request of {@code size} bytes. */
    public static UnsafeBuffer request(final int id, final int size) {
        final UnsafeBuffer request = new UnsafeBuffer(new byte[Math.max(size, ClientRequest.HEADER_BYTES)]);
        request.putInt(0, id, ByteOrder.nativeOrder());
        request.putInt(8, size, ByteOrder.nativeOrder());
        return request;
    }

    @Override
    public void close() {
        socket.close();
    }
}
