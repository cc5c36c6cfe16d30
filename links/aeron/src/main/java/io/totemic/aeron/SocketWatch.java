/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;

/**
 * Sleeps until a datagram arrives on one of the sockets, so that an idle node need not poll them a thousand times a
 * second.
 *
 * <p>Does not read datagrams; the driver does. Called only by the loop; {@link #wake()} by any thread.
 */
final class SocketWatch implements AutoCloseable {

    private final Selector selector;

    /** A watch without sockets. */
    SocketWatch() {
        try {
            selector = Selector.open();
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot watch sockets", failure);
        }
    }

    /** Watches another socket, until it is closed. The socket must be non-blocking. */
    void add(final DatagramChannel socket) {
        if (!selector.isOpen()) {
            return;
        }
        try {
            socket.register(selector, SelectionKey.OP_READ);
        } catch (final ClosedChannelException gone) {
            throw new IllegalStateException("a socket was closed before it was watched", gone);
        }
    }

    /** Removes closed sockets; until then the system keeps their ports. */
    void forgetClosed() {
        if (selector.isOpen()) {
            select(0);
        }
    }

    /** Sleeps until a datagram arrives, {@link #wake()} is called, or the time is over; in ns, rounded down to ms. */
    void await(final long waitNs) {
        final long waitMs = TimeUnit.NANOSECONDS.toMillis(waitNs);
        if (waitMs > 0) {
            select(waitMs);
        }
    }

    private void select(final long waitMs) {
        try {
            if (waitMs == 0) {
                selector.selectNow(ready -> {});
            } else {
                selector.select(ready -> {}, waitMs);
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot watch sockets", failure);
        }
    }

    /** Ends the current sleep, or the next one if there is none. */
    void wake() {
        selector.wakeup();
    }

    @Override
    public void close() {
        try {
            selector.close();
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot close the watch over sockets", failure);
        }
    }
}
