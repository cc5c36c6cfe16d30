/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.Handshake;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.ipc.linux.SharedFile;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;

/**
 * The buffers of {@code cpg_zcb_alloc} of one client. Each is a file that the client has mapped, with our handle u64 at
 * offset 8, the length of a message u32 at 48, and the message from 56 on. They are read and not mapped here, because
 * the client could truncate them.
 *
 * <p>Used only on the client loop.
 */
final class ZeroCopyBuffers implements AutoCloseable {
    private static final Logger LOG = NodeLoggers.get("totemic.IPC");
    private static final Pattern NAME = Pattern.compile("/(dev/shm|var/run|run)/corosync_zerocopy-[A-Za-z0-9]{6}");
    private static final int BUFFERS_MAX = 4096;
    private static final int BUFFER_BYTES = 256;
    private static final int HANDLE_OFFSET = 8;
    private static final int LENGTH_OFFSET = 48;
    private static final int MESSAGE_OFFSET = 56;
    private static final ThreadLocal<UnsafeBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> new UnsafeBuffer(ByteBuffer.allocateDirect(Handshake.MESSAGE_MAX_BYTES)));

    private final ClientChannel channel;
    private final ClientSocket.Peer peer;
    private final Map<Long, SharedFile> files = new HashMap<>();
    private long lastHandle;
    private boolean isRefusalLogged;

    ZeroCopyBuffers(final ClientChannel channel) {
        this.channel = channel;
        peer = channel.socket().peer();
    }

    /** Takes over a file of the client. */
    ClientError adopt(final String path) {
        if (!NAME.matcher(path).matches()) {
            return refuse(ClientError.INVALID_PARAM, "libcpg has no files of that name");
        }
        try {
            final SharedFile file = SharedFile.adopt(Path.of(path), peer.uid());
            SCRATCH.get().putLong(0, ++lastHandle);
            if (files.size() == BUFFERS_MAX || !file.write(HANDLE_OFFSET, SCRATCH.get(), 0, Long.BYTES)) {
                file.close();
                return refuse(ClientError.NO_RESOURCES, "there is no room beside the " + files.size() + " that it has");
            }
            if (!channel.tryHold(BUFFER_BYTES, "a zero-copy buffer")) {
                file.close();
                return refuse(ClientError.NO_MEMORY, "the budget for clients has no room");
            }
            files.put(lastHandle, file);
            return ClientError.OK;
        } catch (final IOException refused) {
            return refuse(ClientError.ACCESS, refused.getMessage());
        }
    }

    /** libcpg ignores the result, so the client learns of it only when it sends. */
    private ClientError refuse(final ClientError error, final String reason) {
        if (!isRefusalLogged) {
            isRefusalLogged = true;
            LOG.warn("Process {} gets no zero-copy buffer: {}", peer.pid(), reason);
        }
        return error;
    }

    /** A copy of the message in a buffer; null if there is no such buffer, or the message does not fit into it. */
    byte[] message(final long handle) {
        final SharedFile file = files.get(handle);
        final UnsafeBuffer scratch = SCRATCH.get();
        if (file == null || !file.read(LENGTH_OFFSET, scratch, 0, Integer.BYTES)) {
            return null;
        }
        final int length = scratch.getInt(0);
        if (length < 0 || length > scratch.capacity() || !file.read(MESSAGE_OFFSET, scratch, 0, length)) {
            return null;
        }
        final byte[] message = new byte[length];
        scratch.getBytes(0, message);
        return message;
    }

    ClientError free(final long handle) {
        final SharedFile file = files.remove(handle);
        if (file == null) {
            return ClientError.NOT_EXIST;
        }
        file.close();
        channel.release(BUFFER_BYTES);
        return ClientError.OK;
    }

    @Override
    public void close() {
        files.values().forEach(SharedFile::close);
        files.clear();
    }
}
