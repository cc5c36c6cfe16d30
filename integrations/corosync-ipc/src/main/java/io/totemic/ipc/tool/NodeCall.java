/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.tool;

import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A call to the node on this host, and its answers. Can be closed by any thread.
 *
 * <p>A program that wants to know of changes opens a call with {@link ToolProtocol#WATCH}, and reads answers until
 * there are no more.
 */
public final class NodeCall implements Closeable {

    private final SocketChannel node;
    private final InputStream answers;

    private NodeCall(final SocketChannel node) {
        this.node = node;
        answers = Channels.newInputStream(node);
    }

    /**
     * Sends a call.
     *
     * @param tool the name of the tool, or {@link ToolProtocol#WATCH} if it is the first argument
     * @throws IOException if no node serves tools on this host
     */
    public static NodeCall open(final String tool, final List<String> arguments) throws IOException {
        final SocketChannel node = connect();
        final NodeCall call = new NodeCall(node);
        try {
            Channels.newOutputStream(node).write(ToolProtocol.request(tool, arguments));
            return call;
        } catch (final IOException failure) {
            call.close();
            throw failure;
        }
    }

    private static SocketChannel connect() throws IOException {
        final String namespace =
                Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
        try {
            return SocketChannel.open(UnixDomainSocketAddress.of(ToolProtocol.runSocket("", namespace)));
        } catch (final IOException notThere) {
            final Path shared = Path.of(ToolProtocol.socket("", namespace));
            final Object owner = Files.getAttribute(shared, "unix:uid", LinkOption.NOFOLLOW_LINKS);
            if (!owner.equals(0) && !owner.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))) {
                throw new IOException(shared + " belongs to user " + owner, notThere);
            }
            return SocketChannel.open(UnixDomainSocketAddress.of(shared));
        }
    }

    /**
     * Waits for the next answer; null if there is none.
     *
     * @throws IOException if the call was closed, or the node has ended
     */
    public ToolAnswer next() throws IOException {
        final byte[] header = answers.readNBytes(ToolProtocol.ANSWER_HEADER_BYTES);
        final int bytes = ToolProtocol.answerBytes(header);
        if (bytes == 0) {
            return null;
        }
        final byte[] answer = Arrays.copyOf(header, bytes);
        final int read = answers.readNBytes(answer, header.length, bytes - header.length);
        return read < bytes - header.length ? null : ToolProtocol.answer(answer);
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
