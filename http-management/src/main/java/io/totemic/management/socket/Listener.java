/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.io.Inet;
import org.slf4j.Logger;

/** Accepts the connections of one port. Part of the loop. */
@InternalApi
public final class Listener {
    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");

    /** A crowd that arrives must not hold up the connections that are open. */
    private static final int ACCEPTED_AT_ONCE_MAX = 64;

    private final SocketLoop loop;
    private final ServerSocketChannel channel = ServerSocketChannel.open();
    private final List<Inet.SocketOption> options;
    private final Consumer<SocketChannel> onAccepted;
    private final SelectionKey key;
    private boolean hasWarned;

    /** Begins to listen. */
    public Listener(
            final SocketLoop loop,
            final InetSocketAddress address,
            final int backlog,
            final List<Inet.SocketOption> options,
            final Consumer<SocketChannel> onAccepted)
            throws IOException {
        this.loop = loop;
        this.options = options;
        this.onAccepted = onAccepted;
        try {
            options.forEach(option -> option.beforeServerSocketBind(channel.socket()));
            channel.socket().bind(address, backlog);
            key = loop.register(channel, SelectionKey.OP_ACCEPT, new Acceptor());
        } catch (final IOException | RuntimeException refused) {
            channel.close();
            throw refused;
        }
    }

    /** The address, with the actual port. */
    public InetSocketAddress address() {
        return (InetSocketAddress) channel.socket().getLocalSocketAddress();
    }

    /** Frees the port. Only for a task of the loop. */
    public void close() {
        Duplex.closeQuietly(channel);
        try {
            loop.forgetClosedChannels();
        } catch (final IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private void prepare(final SocketChannel accepted) {
        try {
            accepted.setOption(StandardSocketOptions.TCP_NODELAY, true);
            options.forEach(option -> option.afterConnect(accepted.socket()));
        } catch (final IOException alreadyReset) {
            Duplex.closeQuietly(accepted);
            return;
        }
        onAccepted.accept(accepted);
    }

    private final class Acceptor implements SocketLoop.Handler {
        @Override
        public void onReady(final int operations) {
            try {
                for (int i = 0; i < ACCEPTED_AT_ONCE_MAX; i++) {
                    final SocketChannel accepted = channel.accept();
                    if (accepted == null) {
                        return;
                    }
                    hasWarned = false;
                    prepare(accepted);
                }
            } catch (final IOException | RuntimeException failure) {
                // The process may have no descriptor left. The next tick tries again.
                key.interestOps(0);
                if (!hasWarned) {
                    LOG.warn("HTTP cannot accept a connection: {}", failure.toString());
                }
                hasWarned = true;
            }
        }

        @Override
        public void onTick(final long nowNs) {
            if (key.isValid()) {
                key.interestOps(SelectionKey.OP_ACCEPT);
            }
        }

        @Override
        public void abort() {
            Duplex.closeQuietly(channel);
        }
    }
}
