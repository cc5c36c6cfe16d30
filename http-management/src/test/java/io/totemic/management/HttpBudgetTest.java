/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.totemic.management.access.AccessSettings;
import io.totemic.memory.ClientBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A server with a budget of 8 MiB, of which HTTP may have half, and clients that want more. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Timeout(60)
final class HttpBudgetTest {

    private static final int MIB = 1 << 20;

    private final PlayedServer server =
            new PlayedServer("totemic.management.server.socket-options.so-send-buffer-size = 16384");
    private final List<Socket> sockets = new ArrayList<>();
    private ClientBudget budget;

    @BeforeAll
    void start() {
        server.node.journal().host().limitClients(8 * MIB);
        budget = server.node.journal().host().clients();
        server.written.put("long", "x".repeat(MIB));
        server.start(AccessSettings.READ_ONLY);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @AfterEach
    void shouldGetEverythingBack() throws Exception {
        for (final Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
        awaitUntil(() -> budget.usage().usedBytes() == 0);
    }

    @Test
    void shouldRefuseLongResponsesWhileOthersAreNotRead() throws Exception {
        assertThat(List.of(
                        status("/cluster/cmap"),
                        status("/cluster/cmap"),
                        status("/cluster/cmap"),
                        status("/cluster/cmap")))
                .containsExactly(200, 200, 200, 503);
        assertThat(status("/alive")).isEqualTo(200);
    }

    @Test
    void shouldRefuseListenersAndStillAnswerProbes() throws Exception {
        int status = 200;
        while (status == 200) {
            status = status("/cluster/events");
        }

        assertThat(status).isEqualTo(503);
        assertThat(sockets).hasSizeBetween(50, 100);
        assertThat(status("/alive")).isEqualTo(200);
    }

    @Test
    void shouldCloseConnectionsWhoseUnfinishedHeadsDoNotFit() throws Exception {
        final long before = budget.usage().refusals();
        final String head = "GET /alive HTTP/1.1\r\n" + ("X: " + "x".repeat(8000) + "\r\n").repeat(7);
        int closed = 0;
        for (int i = 0; i < 80; i++) {
            try {
                open().getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            } catch (final IOException cutOff) {
                closed++;
            }
        }
        final long expected = before + Math.max(1, closed);
        awaitUntil(() -> budget.usage().refusals() >= expected);

        assertThat(budget.usage().usedBytes()).isLessThanOrEqualTo(4 * MIB + MIB / 2);
        assertThat(status("/alive")).isEqualTo(200);
    }

    @Test
    void shouldCloseAConnectionWhoseHeadIsTooLong() {
        final String head = "GET /alive HTTP/1.1\r\n" + ("X: " + "x".repeat(8000) + "\r\n").repeat(60);

        assertThatIOException()
                .isThrownBy(() -> {
                    final Socket socket = open();
                    socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
                    socket.getInputStream().skipNBytes(1);
                })
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void shouldCloseTheOldestQuietConnectionForAProbe() throws Exception {
        for (int i = 0; i < 700; i++) {
            open();
        }

        assertThat(status("/alive")).isEqualTo(200);
        assertThatIOException()
                .isThrownBy(() -> sockets.get(0).getInputStream().skipNBytes(1))
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void shouldAllowFewDownloadsAtOnce() throws Exception {
        final var handler = new RequestBudget(server.system, budget)
                .download(Directives.get(() -> Directives.complete(HttpEntities.createChunked(
                        ContentTypes.APPLICATION_OCTET_STREAM, Source.single(ByteString.fromString("x"))))))
                .handler(server.system);
        final List<HttpResponse> responses = new ArrayList<>();
        for (int i = 0; i <= RequestBudget.DOWNLOADS_MAX; i++) {
            responses.add(
                    handler.apply(HttpRequest.GET("/")).toCompletableFuture().join());
        }

        assertThat(responses)
                .extracting(response -> response.status().intValue())
                .containsExactly(200, 200, 503);
        responses.forEach(response -> response.discardEntityBytes(server.system));
        shouldGetEverythingBack();
        assertThat(handler.apply(HttpRequest.POST("/"))
                        .toCompletableFuture()
                        .join()
                        .status()
                        .intValue())
                .isEqualTo(405);
    }

    /** Reads no more of the response, and leaves the connection open. */
    private int status(final String path) throws IOException {
        final Socket socket = open();
        final String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream, */*\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return Integer.parseInt(
                new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).substring(9));
    }

    private Socket open() throws IOException {
        final Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.setSoTimeout(30_000);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port));
        return socket;
    }
}
