/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.totemic.client.transport.TlsSocket;
import io.totemic.journal.ServiceMeter;
import io.totemic.management.Identity;
import io.totemic.waits.Waits;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import shaded.totemic.netty.buffer.ByteBuf;
import shaded.totemic.netty.channel.Channel;
import shaded.totemic.netty.channel.ChannelHandlerContext;
import shaded.totemic.netty.channel.ChannelInboundHandlerAdapter;

/** One connection on a real loop, against a socket of the JDK that reads, writes and closes at awkward moments. */
@Timeout(60)
final class DuplexTest {
    private static final int LARGE_BYTES = 3_000_000;

    @TempDir
    static Path directory;

    private static SSLContext ofServer;
    private static SSLContext ofClient;

    private final SocketLoop loop = new SocketLoop();
    private final ServiceMeter meter = new ServiceMeter();
    private final AtomicInteger closings = new AtomicInteger();
    private final AtomicLong mostHeldBytes = new AtomicLong();
    private volatile long roomBytes = Long.MAX_VALUE;
    private Duplex duplex;

    @BeforeAll
    static void makeCertificate() throws Exception {
        final Identity authority = Identity.authority("authority");
        ofClient = TlsSocket.trusting(authority.writeCertificate(directory.resolve("ca")));
        ofServer = authority.context(authority.issue("node", "EC"));
    }

    @AfterEach
    void stop() {
        loop.stop();
    }

    private static SSLEngine engine() {
        final SSLEngine engine = ofServer.createSSLEngine();
        engine.setUseClientMode(false);
        return engine;
    }

    /** Connects this socket to a new duplex that sends back what it reads. */
    private <T extends Socket> T connect(final T socket, final boolean isSecure) throws IOException {
        final Optional<Handshakes> tls =
                isSecure ? Optional.of(new Handshakes(loop, DuplexTest::engine, meter)) : Optional.empty();
        final CompletableFuture<Duplex> served = new CompletableFuture<>();
        final Channel listener = loop.listen(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        1,
                        List.of(),
                        accepted -> served.complete(new Echo(accepted, tls).served))
                .join();
        socket.setTcpNoDelay(true);
        socket.connect(listener.localAddress());
        duplex = served.join();
        final var _ = listener.close().syncUninterruptibly();
        return socket;
    }

    private Socket open(final Socket tcp, final boolean isSecure) throws IOException {
        connect(tcp, isSecure);
        return isSecure ? TlsSocket.over(tcp, ofClient.getSocketFactory(), "127.0.0.1", tcp.getPort()) : tcp;
    }

    private static void assertEchoes(final Socket socket) throws IOException {
        socket.getOutputStream().write(new byte[] {1, 2, 3});
        assertThat(socket.getInputStream().readNBytes(3)).containsExactly(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeItsBytesOneAtATime(final boolean isSecure) throws IOException {
        try (Socket socket = open(new Awkward(Integer.MAX_VALUE), isSecure)) {
            assertEchoes(socket);
        }

        Waits.awaitUntil(() -> closings.get() == 1);
        assertThat(meter.handshakes()).isEqualTo(isSecure ? Map.of(ServiceMeter.Handshake.ESTABLISHED, 1L) : Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheOrderAndLittleMemoryWhileWritesArePartial(final boolean isSecure) throws IOException {
        final byte[] sent = new byte[LARGE_BYTES];
        new SplittableRandom(1).nextBytes(sent);
        try (Socket socket = open(new Socket(), isSecure)) {
            final CompletableFuture<Void> writing =
                    CompletableFuture.runAsync(() -> write(socket, sent), task -> new Thread(task).start());
            // Nobody reads yet, so the duplex comes to hold what it cannot send.
            Waits.awaitUntil(() -> mostHeldBytes.get() > 2 * Duplex.SLICE_BYTES);

            assertThat(socket.getInputStream().readNBytes(LARGE_BYTES)).isEqualTo(sent);
            writing.join();
        }

        assertThat(mostHeldBytes).hasValueLessThan(8L * Duplex.SLICE_BYTES);
    }

    private static void write(final Socket socket, final byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (final IOException closed) {
            throw new UncheckedIOException(closed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCloseOnceWhereverItsPeerBreaksOff(final boolean isReset) throws IOException {
        int connections = 0;
        for (boolean isWhole = false; !isWhole; ) {
            try (Awkward tcp = new Awkward(29 * connections)) {
                tcp.setSoLinger(isReset, 0);
                assertEchoes(open(tcp, true));
                isWhole = true;
            } catch (final IOException brokenOff) {
                assertThat(connections)
                        .as("the bytes of a whole exchange are limited")
                        .isLessThan(100);
            }
            final int expected = ++connections;
            Waits.awaitUntil(() -> closings.get() == expected);
        }

        assertThat(connections).isGreaterThan(10);
        assertThat(meter.handshakes())
                .containsOnlyKeys(ServiceMeter.Handshake.ESTABLISHED, ServiceMeter.Handshake.ABANDONED);
    }

    @Test
    void shouldCountNoHandshakeForACheckOfThePort() throws IOException {
        connect(new Socket(), true).close();

        Waits.awaitUntil(() -> closings.get() == 1);
        assertThat(meter.handshakes()).isEmpty();
    }

    @Test
    void shouldAnswerWhatIsNoTlsWithAnAlert() throws IOException {
        try (Socket socket = connect(new Socket(), true)) {
            socket.getOutputStream().write(new byte[] {22, 3, 3, 0, 4, 99, 0, 0, 0});

            assertThat(socket.getInputStream().readAllBytes()).startsWith(21);
        }
        assertThat(meter.handshakes()).isEqualTo(Map.of(ServiceMeter.Handshake.FAILED, 1L));
    }

    @Test
    void shouldCloseWithoutRoomForAHandshake() {
        roomBytes = 1_000;

        assertThatIOException().isThrownBy(() -> assertEchoes(open(new Socket(), true)));

        Waits.awaitUntil(() -> closings.get() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndInOrderAtItsDeadline(final boolean isSecure) throws IOException {
        try (Socket socket = open(new Socket(), isSecure)) {
            assertEchoes(socket);

            loop.execute(() -> {
                duplex.setDeadline(Duration.ZERO, duplex::end);
                duplex.onTick(System.nanoTime());
            });

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        Waits.awaitUntil(() -> closings.get() == 1);
    }

    /** Sends back what comes, one piece at a time. */
    private final class Echo extends ChannelInboundHandlerAdapter implements Duplex.Reader {
        private final Queue<ByteBuf> waiting = new ArrayDeque<>();
        private final Duplex served;
        private boolean isWriting;
        private boolean isInputOver;

        Echo(final Channel accepted, final Optional<Handshakes> tls) {
            served = new Duplex(loop, accepted, tls, new Payer(), this);
            served.shrinkSendBuffer(4_096);
        }

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
            waiting.add((ByteBuf) bytes);
            writeNext();
        }

        private void writeNext() {
            if (!isWriting && !waiting.isEmpty()) {
                isWriting = true;
                served.write(waiting.remove(), () -> {
                    isWriting = false;
                    writeNext();
                });
            } else if (!isWriting && isInputOver) {
                served.end();
            }
        }

        @Override
        public long heldBytes() {
            return waiting.stream().mapToLong(ByteBuf::capacity).sum();
        }

        @Override
        public boolean isBehind() {
            return !waiting.isEmpty();
        }

        @Override
        public void onInputOver() {
            isInputOver = true;
            writeNext();
        }
    }

    private final class Payer implements Duplex.Payer {
        @Override
        public boolean tryToHold(final long bytes) {
            mostHeldBytes.accumulateAndGet(bytes, Math::max);
            return bytes <= roomBytes;
        }

        @Override
        public void onClosed() {
            closings.incrementAndGet();
        }
    }

    /** Sends each byte in a packet of its own, and closes after so many. */
    private static final class Awkward extends Socket {
        private int leftBytes;

        Awkward(final int bytes) {
            leftBytes = bytes;
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(final int next) throws IOException {
                    if (leftBytes-- <= 0) {
                        Awkward.this.close();
                    }
                    out.write(next);
                }
            };
        }
    }
}
