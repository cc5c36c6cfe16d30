/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import shaded.totemic.netty.buffer.Unpooled;
import shaded.totemic.netty.channel.Channel;
import shaded.totemic.netty.channel.ChannelDuplexHandler;
import shaded.totemic.netty.channel.ChannelException;
import shaded.totemic.netty.channel.ChannelFuture;
import shaded.totemic.netty.channel.ChannelHandler;
import shaded.totemic.netty.channel.ChannelHandlerContext;
import shaded.totemic.netty.channel.ChannelInboundHandlerAdapter;
import shaded.totemic.netty.channel.ChannelOption;
import shaded.totemic.netty.channel.ChannelOutboundBuffer;
import shaded.totemic.netty.channel.ChannelPromise;
import shaded.totemic.netty.channel.socket.ChannelInputShutdownEvent;
import shaded.totemic.netty.channel.socket.DuplexChannel;
import shaded.totemic.netty.util.ReferenceCountUtil;

/**
 * What a node demands of one connection, in the clear or through TLS: it pays for the bytes that it holds, keeps its
 * deadlines, makes a fast sender wait, and ends in order. Part of the loop.
 *
 * <pre>
 * state      event                                    next state
 * open       end(), or TLS has failed                 ending
 * ending     all is sent                              lingering
 * lingering  the peer has closed, or after 2 s        closed
 * any        abort(), an error, no room, or no bytes  closed
 *            in either direction for too long
 * </pre>
 */
@InternalApi
public final class Duplex {
    /** The most that one record of TLS carries, and that one write should. */
    public static final int SLICE_BYTES = 16 * 1024;

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");

    /** Closing while the peer still sends would reset the connection, and could destroy the last response. */
    private static final Duration LINGERS_FOR = Duration.ofSeconds(2);

    private static final Duration ENDS_WITHIN = Duration.ofSeconds(10);

    /** Pays for the connection. */
    public interface Payer {
        /** Whether there is room to hold so many bytes in all. Without room, the connection is closed. */
        boolean tryToHold(long bytes);

        void onClosed();
    }

    /** Takes the bytes that come. It calls {@link #review} when its answers change by anything but new bytes. */
    public interface Reader extends ChannelHandler {
        long heldBytes();

        /** Whether it has bytes that it does not want yet. */
        boolean isBehind();

        /** No more bytes will come. */
        void onInputOver();
    }

    private enum State {
        OPEN,
        ENDING,
        LINGERING,
        CLOSED
    }

    private final Channel channel;
    private final Payer payer;
    private final Reader reader;

    /** Where closing passes by TLS. */
    private final ChannelHandlerContext socket;

    /** Null without TLS. */
    private final Tls tls;

    private State state = State.OPEN;

    /** Null without a deadline. */
    private Runnable onDeadline;

    private boolean isInputOver;
    private boolean knowsInputIsOver;
    private boolean mayLinger = true;
    private long deadlineNs;
    private long movedAtNs = System.nanoTime();
    private long quietMaxNs = Long.MAX_VALUE;
    private long heldBytes;

    /** Takes an accepted channel over. Without {@code handshakes}, the bytes are in the clear. */
    public Duplex(
            final SocketLoop loop,
            final Channel channel,
            final Optional<Handshakes> handshakes,
            final Payer payer,
            final Reader reader) {
        this.channel = channel;
        this.payer = payer;
        this.reader = reader;
        tls = handshakes.map(line -> new Tls(loop, channel, this, line)).orElse(null);
        final First first = new First();
        socket = channel.pipeline().addLast(first).context(first);
        if (tls != null) {
            channel.pipeline().addLast(tls);
        }
        channel.pipeline().addLast(reader, new Last());
        final var _ = channel.closeFuture().addListener(closed -> abort());
    }

    /** Empty without TLS. Only after the first bytes have been read. */
    public Optional<SSLSession> session() {
        return Optional.ofNullable(tls).map(Tls::session);
    }

    /** Whether what is written can still be sent. */
    public boolean isOpen() {
        return state == State.OPEN;
    }

    /** Runs {@code then} when the socket has taken the message, or cannot. One write at a time. */
    public void write(final Object message, final Runnable then) {
        if (!isOpen()) {
            ReferenceCountUtil.release(message);
            then.run();
            return;
        }
        movedAtNs = System.nanoTime();
        final ChannelFuture written = channel.writeAndFlush(message);
        review();
        final var _ = written.addListener(done -> {
            movedAtNs = System.nanoTime();
            if (!done.isSuccess()) {
                onFailure(done.cause());
            }
            review();
            then.run();
        });
    }

    /** Runs {@code action} after this time, unless the deadline is replaced or cleared before. */
    public void setDeadline(final Duration time, final Runnable action) {
        if (isOpen()) {
            plan(time, action);
        }
    }

    private void plan(final Duration time, final Runnable action) {
        deadlineNs = System.nanoTime() + time.toNanos();
        onDeadline = action;
    }

    /** Cancels what {@link #setDeadline} has planned. */
    public void clearDeadline() {
        onDeadline = isOpen() ? null : onDeadline;
    }

    /** Closes the connection if no byte moves for so long; never if it is empty. */
    public void limitQuiet(final Optional<Duration> time) {
        quietMaxNs = time.map(Duration::toNanos).orElse(Long.MAX_VALUE);
        movedAtNs = System.nanoTime();
    }

    /** Must come a few times a second. Most deadlines are replaced long before, so they have no timers. */
    public void onTick(final long nowNs) {
        if (tls != null && isOpen()) {
            tls.onTick(nowNs);
        }
        if (nowNs - movedAtNs > quietMaxNs) {
            abort();
        } else if (onDeadline != null && nowNs - deadlineNs >= 0) {
            final Runnable action = onDeadline;
            onDeadline = null;
            action.run();
        }
    }

    /** Keeps the kernel from buffering megabytes, which would hide a peer that does not read. */
    public void shrinkSendBuffer(final int bytes) {
        setOption(ChannelOption.SO_SNDBUF, bytes);
    }

    private void setOption(final ChannelOption<Integer> option, final int value) {
        try {
            channel.config().setOption(option, value);
        } catch (final ChannelException alreadyClosed) {
            // Then the kernel buffers nothing.
        }
    }

    /** Lets {@link #end} close the connection as soon as all is sent, because the server stops. */
    public void hurry() {
        mayLinger = false;
        review();
    }

    /** Sends what was written, says goodbye, and closes. */
    public void end() {
        if (tls == null) {
            endPlainly();
        } else if (isOpen() && !tls.isEstablished()) {
            abort();
        } else if (tryToBeginEnd()) {
            lingerAfter(tls.goodbye());
        }
    }

    private void endPlainly() {
        if (tryToBeginEnd()) {
            lingerAfter(socket.writeAndFlush(Unpooled.EMPTY_BUFFER));
        }
    }

    private boolean tryToBeginEnd() {
        if (!isOpen()) {
            return false;
        }
        state = State.ENDING;
        plan(ENDS_WITHIN, this::abort);
        return true;
    }

    private void lingerAfter(final ChannelFuture sent) {
        final var _ = sent.addListener(done -> {
            if (!done.isSuccess()) {
                abort();
            } else if (state == State.ENDING) {
                state = State.LINGERING;
                plan(LINGERS_FOR, this::abort);
                final var _ = ((DuplexChannel) channel).shutdownOutput();
                review();
            }
        });
    }

    /** Closes the connection now. */
    public void abort() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        onDeadline = null;
        if (tls != null) {
            tls.onClosed();
        }
        if (unsentBytes() > 0) {
            setOption(ChannelOption.SO_LINGER, 0);
        }
        final var _ = socket.close();
        payer.onClosed();
    }

    /** A failure of the socket or of TLS is the peer's business. Any other may be a fault of this node. */
    public void onFailure(final Throwable failure) {
        if (isOpen() && !(failure instanceof IOException) && !(failure.getCause() instanceof IOException)) {
            LOG.error("A connection of HTTP has failed", failure);
        }
        // TLS reports its failure after it has begun to send the alert.
        if (isOpen()) {
            abort();
        }
    }

    void onInputOver() {
        isInputOver = true;
        review();
    }

    private long unsentBytes() {
        final ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        return unsent == null ? 0 : unsent.totalPendingWriteBytes();
    }

    /** Pays for what is held now, and decides whether to read on. */
    public void review() {
        if (state == State.CLOSED) {
            return;
        }
        final long unsent = unsentBytes();
        // The buffer of even the shortest record has room for the longest.
        final long bytes = reader.heldBytes()
                + (tls == null ? unsent : tls.heldBytes() + (unsent == 0 ? 0 : Math.max(unsent, SLICE_BYTES)));
        final boolean isPaid = bytes == heldBytes || payer.tryToHold(bytes);
        heldBytes = bytes;
        if (!isPaid || (state == State.LINGERING && (isInputOver || !mayLinger))) {
            abort();
            return;
        }
        // It reads ahead once, so that an ordinary request does not change what the selector waits for.
        final boolean isBehind = reader.isBehind() || (tls != null && tls.isBehind());
        final boolean wantsInput = !isInputOver && !(isOpen() && isBehind);
        if (wantsInput != channel.config().isAutoRead()) {
            channel.config().setAutoRead(wantsInput);
        }
        if (isInputOver && isOpen() && !knowsInputIsOver && (tls == null || !tls.isBusy())) {
            knowsInputIsOver = true;
            reader.onInputOver();
        }
    }

    /** Next to the socket. */
    private final class First extends ChannelDuplexHandler {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
            if (isOpen()) {
                movedAtNs = System.nanoTime();
                context.fireChannelRead(bytes);
                review();
            } else {
                ReferenceCountUtil.release(bytes);
            }
        }

        /** Netty's decoders would drop the bytes that wait in them. */
        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                onInputOver();
            }
        }

        /** Netty's decoders ask for more whenever they have passed nothing on. */
        @Override
        public void read(final ChannelHandlerContext context) {
            if (channel.config().isAutoRead()) {
                context.read();
            }
        }

        /** TLS closes after its alert, which the peer should still get. */
        @Override
        public void close(final ChannelHandlerContext context, final ChannelPromise promise) {
            endPlainly();
            promise.trySuccess();
        }
    }

    /** Behind all other handlers. */
    private final class Last extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
            onFailure(failure);
        }
    }
}
