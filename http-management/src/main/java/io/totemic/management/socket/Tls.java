/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.journal.ServiceMeter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import shaded.totemic.netty.buffer.ByteBuf;
import shaded.totemic.netty.buffer.Unpooled;
import shaded.totemic.netty.channel.Channel;
import shaded.totemic.netty.channel.ChannelFuture;
import shaded.totemic.netty.channel.ChannelHandlerContext;
import shaded.totemic.netty.handler.codec.ByteToMessageDecoder;
import shaded.totemic.netty.handler.ssl.SslHandler;

/**
 * Puts the handshake of one connection in line. It keeps the first bytes until an engine has been made, and then leaves
 * its place to Netty's handler of TLS. Part of the loop.
 */
final class Tls extends ByteToMessageDecoder {
    /** What an engine holds during its handshake, and drops afterwards. */
    private static final int HANDSHAKE_BYTES = 16 * 1024;

    /** Clients give a handshake up after 10 s, and one that is made for nobody helps nobody. */
    private static final long IN_LINE_MAX_NS = TimeUnit.SECONDS.toNanos(7);

    private static final String USE_HTTPS = """
            HTTP/1.1 400 Bad Request\r
            Content-Type: application/problem+json\r
            Connection: close\r
            \r
            {"status":400,"title":"Bad Request","detail":"this port speaks TLS: use https://"}
            """;

    private final SocketLoop loop;
    private final Channel channel;
    private final Duplex duplex;
    private final Handshakes handshakes;
    private final Handshakes.Attempt attempt;

    /** Null until the first turn is over, so that a connection which waits for it costs little. */
    private Records records;

    /** Null unless a step waits in line, or runs. The engine belongs to the thread of handshakes meanwhile. */
    private Runnable leaveLine;

    /** The place in line, which the connection keeps until its hello is answered. Zero before its first bytes. */
    private long ticket;

    private long inLineSinceNs;
    private int steps;
    private boolean hasAnsweredHello;
    private boolean isEstablished;

    Tls(final SocketLoop loop, final Channel channel, final Duplex duplex, final Handshakes handshakes) {
        this.loop = loop;
        this.channel = channel;
        this.duplex = duplex;
        this.handshakes = handshakes;
        attempt = handshakes.attemptOf(((InetSocketAddress) channel.remoteAddress()).getAddress());
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf bytes, final List<Object> unused) {
        if (ticket != 0) {
            return;
        }
        ticket = handshakes.nextTicket();
        attempt.onBytes();
        // A record of TLS begins with a byte below 32, and a request of HTTP with a capital letter.
        final byte first = bytes.getByte(bytes.readerIndex());
        if (first >= 'A' && first <= 'Z') {
            attempt.onFailed(new SSLException("it speaks HTTP without TLS"));
            final var _ = context.write(Unpooled.copiedBuffer(USE_HTTPS, StandardCharsets.US_ASCII));
            final var _ = context.close();
        } else {
            inTurn(this::makeEngine);
        }
    }

    /** Reads files, so it must not run on the loop. */
    private void makeEngine() {
        try {
            final SSLEngine engine = handshakes.engine();
            loop.execute(() -> {
                if (duplex.isOpen()) {
                    records = new Records(engine);
                    channel.pipeline().replace(this, null, records);
                }
            });
        } catch (final RuntimeException refused) {
            loop.execute(() -> {
                attempt.onFailed(refused);
                duplex.abort();
            });
        }
    }

    private void inTurn(final Runnable work) {
        if (isEstablished) {
            // A second handshake would let a client take more than its share of the line.
            throw new RejectedExecutionException(new SSLException("renegotiation is refused"));
        }
        final int step = ++steps;
        final boolean answersHello = records != null;
        inLineSinceNs = System.nanoTime();
        leaveLine = handshakes.inTurn(!hasAnsweredHello, hasAnsweredHello ? handshakes.nextTicket() : ticket, () -> {
            if (answersHello) {
                loop.execute(() -> hasAnsweredHello = true);
            }
            work.run();
            // The work has left a task for the loop, which may have put the next step in line.
            loop.execute(() -> {
                leaveLine = step == steps ? null : leaveLine;
                duplex.review();
            });
        });
    }

    boolean isEstablished() {
        return isEstablished;
    }

    /** Whether the bytes that have come may still bring something, although no more follow. */
    boolean isBusy() {
        return leaveLine != null && hasAnsweredHello;
    }

    SSLSession session() {
        return records.engine().getSession();
    }

    /** The memory for bytes that are not decrypted yet. */
    int waitingBytes() {
        return records == null ? internalBuffer().capacity() : records.waitingBytes();
    }

    /** Whether bytes pile up while a step waits. */
    boolean isBehind() {
        return leaveLine != null && waitingBytes() > HANDSHAKE_BYTES;
    }

    long heldBytes() {
        return waitingBytes() + (hasAnsweredHello && !isEstablished ? HANDSHAKE_BYTES : 0L);
    }

    /** Sends {@code close_notify}. The JDK's client gives none in return, so nobody should wait for that. */
    ChannelFuture goodbye() {
        return records.closeOutbound();
    }

    void onTick(final long nowNs) {
        if (leaveLine != null && nowNs - inLineSinceNs > IN_LINE_MAX_NS) {
            attempt.onOverdue();
            duplex.abort();
        }
    }

    void onClosed() {
        if (leaveLine != null) {
            leaveLine.run();
        }
        // A balancer that checks TLS leaves at once after its last step, which may still wait in line.
        attempt.onClosed(hasAnsweredHello && leaveLine == null);
    }

    private void onHandshakeOver(final Throwable failure) {
        if (failure == null) {
            isEstablished = true;
            attempt.end(ServiceMeter.Handshake.ESTABLISHED);
        } else if (duplex.isOpen() && !isOfSocket(failure)) {
            attempt.onFailed(failure);
        }
    }

    /** Netty wraps the failure of a write. A client that has left is counted when its connection is closed. */
    private static boolean isOfSocket(final Throwable failure) {
        final Throwable inner = failure.getClass() == SSLException.class ? failure.getCause() : failure;
        return inner instanceof IOException && !(inner instanceof SSLException);
    }

    private final class Records extends SslHandler {
        private Records(final SSLEngine engine) {
            super(engine, Tls.this::inTurn);
            // The deadline for the first request covers the handshake.
            setHandshakeTimeoutMillis(0);
        }

        @Override
        public void handlerAdded(final ChannelHandlerContext context) throws Exception {
            super.handlerAdded(context);
            final var _ = handshakeFuture().addListener(over -> onHandshakeOver(over.cause()));
            final var _ = sslCloseFuture().addListener(goodbye -> duplex.onInputOver());
        }

        private int waitingBytes() {
            return internalBuffer().capacity();
        }

        @Override
        public void channelInactive(final ChannelHandlerContext context) throws Exception {
            if (leaveLine == null) {
                super.channelInactive(context);
            } else {
                // To close the engine, the loop would have to wait for the step that runs.
                context.fireChannelInactive();
            }
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
            duplex.onFailure(failure);
        }
    }
}
