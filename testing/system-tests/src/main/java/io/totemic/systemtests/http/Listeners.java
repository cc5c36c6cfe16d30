/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.http;

import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Listeners of server-sent events at a port on the loopback interface. They read only when they are told to. */
final class Listeners implements AutoCloseable {

    private static final int BUFFER_BYTES = 8 * 1024;

    private final List<SocketChannel> channels = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);

    /** Connects {@code count} listeners to these paths in turn. */
    Listeners(final int port, final int count, final String... paths) throws IOException {
        for (int i = 0; i < count; i++) {
            final SocketChannel channel = SocketChannel.open();
            channels.add(channel);
            channel.socket().setReceiveBufferSize(BUFFER_BYTES);
            // A server notices an orderly close only when it writes, and until then the listener would keep its place.
            channel.socket().setSoLinger(true, 0);
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channel.write(ByteBuffer.wrap(RequestLoad.request(paths[i % paths.length], "text/event-stream")));
            final String head = RequestLoad.head(channel.socket().getInputStream());
            ScenarioFailure.unless(head.startsWith("HTTP/1.1 200"), "a listener was answered with " + head);
            channel.configureBlocking(false);
        }
    }

    /** Reads all that arrives, once a second, and throws if a listener is cut off. Returns the number of bytes. */
    long read(final int seconds) throws IOException, InterruptedException {
        long bytes = 0;
        for (int second = 0; second < seconds; second++) {
            TimeUnit.SECONDS.sleep(1);
            for (final SocketChannel channel : channels) {
                int length;
                do {
                    length = channel.read(buffer.clear());
                    ScenarioFailure.unless(length >= 0, "a listener that reads was cut off");
                    bytes += length;
                } while (length == BUFFER_BYTES);
            }
        }
        return bytes;
    }

    /** How many connections the server has reset. It finds out by writing, because reading would revive them. */
    int cutOff() {
        int count = 0;
        for (final SocketChannel channel : channels) {
            try {
                channel.write(ByteBuffer.wrap(new byte[] {'G'}));
            } catch (final IOException reset) {
                count++;
            }
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        for (final SocketChannel channel : channels) {
            channel.close();
        }
    }
}
