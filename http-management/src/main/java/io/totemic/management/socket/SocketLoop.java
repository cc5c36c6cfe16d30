/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.log.LogLimit;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.io.Inet;
import org.slf4j.Logger;
import shaded.totemic.netty.bootstrap.ServerBootstrap;
import shaded.totemic.netty.buffer.ByteBuf;
import shaded.totemic.netty.buffer.ByteBufAllocator;
import shaded.totemic.netty.buffer.PooledByteBufAllocator;
import shaded.totemic.netty.channel.AdaptiveRecvByteBufAllocator;
import shaded.totemic.netty.channel.Channel;
import shaded.totemic.netty.channel.ChannelFactory;
import shaded.totemic.netty.channel.ChannelFuture;
import shaded.totemic.netty.channel.ChannelHandlerContext;
import shaded.totemic.netty.channel.ChannelInboundHandlerAdapter;
import shaded.totemic.netty.channel.ChannelInitializer;
import shaded.totemic.netty.channel.ChannelOption;
import shaded.totemic.netty.channel.DefaultChannelId;
import shaded.totemic.netty.channel.EventLoop;
import shaded.totemic.netty.channel.SingleThreadIoEventLoop;
import shaded.totemic.netty.channel.nio.NioIoHandler;
import shaded.totemic.netty.channel.socket.nio.NioServerSocketChannel;
import shaded.totemic.netty.channel.socket.nio.NioSocketChannel;
import shaded.totemic.netty.handler.codec.http.HttpResponseEncoder;
import shaded.totemic.netty.util.concurrent.FastThreadLocalThread;

/**
 * Netty, set up for a node: one thread for all sockets of a server, no native code, and all buffers in the heap, where
 * the budgets count. Its tasks must be short, and must not block. Safe from any thread.
 */
@InternalApi
public final class SocketLoop implements Executor {
    static {
        // Only our copy of Netty reads these names, and it has no other way to be told.
        Map.of(
                        "noUnsafe", "true",
                        "jfr.enabled", "false",
                        "allocator.type", "unpooled",
                        "leakDetection.level", "disabled",
                        // Netty would look for a hardware address to name its channels, and warn if there is none.
                        "machineId", "00:00:00:00:00:00")
                .forEach((name, value) -> System.setProperty("shaded.totemic.netty." + name, value));
    }

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final int READ_BYTES_MIN = 512;
    private static final int READ_BYTES_MAX = 32 * 1024;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ByteBufAllocator buffers = new HeapBuffers();
    private final EventLoop loop =
            new SingleThreadIoEventLoop(null, (ThreadFactory) this::threadFor, NioIoHandler.newFactory());

    /** Does the costly part of Netty's first use in advance. Opens nothing. */
    public static void prepare() {
        new HeapBuffers().heapBuffer().release();
        final var _ = DefaultChannelId.newInstance();
        final var _ = new HttpResponseEncoder();
    }

    /** Starts the thread. */
    public SocketLoop() {
        loop.execute(() -> {});
    }

    private Thread threadFor(final Runnable work) {
        final Thread thread = new FastThreadLocalThread(
                () -> {
                    try {
                        work.run();
                    } finally {
                        ended.complete(null);
                    }
                },
                "totemic-http");
        thread.setDaemon(true);
        return thread;
    }

    /** Tasks also run after {@link #stop}, because they may give memory back. All connections are closed by then. */
    @Override
    public void execute(final Runnable task) {
        try {
            loop.execute(task);
        } catch (final RejectedExecutionException stopped) {
            synchronized (this) {
                task.run();
            }
        }
    }

    /** Closes all channels, and ends the thread. Completes when the ports are free. */
    public CompletionStage<Void> stop() {
        final var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        return ended;
    }

    /** Begins to listen. {@code onAccepted} runs on the loop. */
    public CompletableFuture<Channel> listen(
            final InetSocketAddress address,
            final int backlog,
            final List<Inet.SocketOption> options,
            final Consumer<Channel> onAccepted) {
        final ChannelFuture binding = new ServerBootstrap()
                .group(loop)
                .channelFactory((ChannelFactory<Listener>) () -> new Listener(options))
                .option(ChannelOption.SO_BACKLOG, backlog)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.ALLOCATOR, buffers)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, 4 * READ_BYTES_MIN, READ_BYTES_MAX)
                                // A fast sender must not hold up the other connections.
                                .maxMessagesPerRead(1))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(final Channel accepted) {
                        onAccepted.accept(accepted);
                    }
                })
                .bind(address);
        final CompletableFuture<Channel> bound = new CompletableFuture<>();
        final var _ = binding.addListener(done -> {
            if (done.isSuccess()) {
                binding.channel().pipeline().addLast(new AcceptFailures());
                bound.complete(binding.channel());
            } else {
                bound.completeExceptionally(done.cause());
            }
        });
        return bound;
    }

    /** A pool, because TLS asks for room for a whole record to send the shortest answer. It grows by 256 KiB. */
    private static final class HeapBuffers extends PooledByteBufAllocator {
        private static final int PAGE_BYTES = 8 * 1024;
        private static final int CHUNK_ORDER = 5;
        private static final int KEPT_OF_A_SIZE = 4;

        private HeapBuffers() {
            super(false, 1, 0, PAGE_BYTES, CHUNK_ORDER, KEPT_OF_A_SIZE, KEPT_OF_A_SIZE, false);
        }

        @Override
        public ByteBuf ioBuffer(final int bytes) {
            return heapBuffer(bytes);
        }
    }

    /** Applies the options of sockets as Pekko's settings give them. */
    private static final class Listener extends NioServerSocketChannel {
        private final List<Inet.SocketOption> options;

        private Listener(final List<Inet.SocketOption> options) {
            this.options = options;
            options.forEach(
                    option -> option.beforeServerSocketBind(javaChannel().socket()));
        }

        @Override
        protected int doReadMessages(final List<Object> channels) throws IOException {
            final SocketChannel accepted = javaChannel().accept();
            if (accepted == null) {
                return 0;
            }
            try {
                options.forEach(option -> option.afterConnect(accepted.socket()));
                channels.add(new NioSocketChannel(this, accepted));
                return 1;
            } catch (final Exception alreadyReset) {
                accepted.close();
                return 0;
            }
        }
    }

    /** The process may have no descriptor left. Netty tries again after a second. */
    private static final class AcceptFailures extends ChannelInboundHandlerAdapter {
        private final LogLimit lines = new LogLimit(1, System::nanoTime);

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
            lines.admit("HTTP cannot accept a connection: " + failure).ifPresent(LOG::warn);
        }
    }
}
