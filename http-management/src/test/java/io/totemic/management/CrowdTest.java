/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.ClusterView;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocketFactory;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps many or slow clients from costing the node much. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
final class CrowdTest {

    private final PlayedServer server = new PlayedServer("totemic.management.request-patience = 1 s");
    private Identity identity;
    private AccessSettings access;

    @BeforeAll
    void start(@TempDir final Path folder) throws Exception {
        identity = Identity.authority("node");
        final HttpsSettings https = new HttpsSettings(
                "127.0.0.1",
                0,
                identity.writeCertificate(folder.resolve("crt")),
                identity.writeKey(folder.resolve("key")),
                Optional.empty());
        access = new AccessSettings(Optional.of(https), Optional.empty(), false);
        server.start(access);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @Test
    void shouldNotWriteAResponseOnTheThreadThatAnswersForTheNode() {
        final CompletableFuture<ClusterView> view = new CompletableFuture<>();
        final CompletionStage<Thread> writer = new ViewQuestion(
                        () -> view, Duration.ofSeconds(20), server.system.executionContext())
                .ask(() -> view, seen -> Thread.currentThread(), reason -> null);

        view.complete(PlayedNode.view());

        assertThat(writer.toCompletableFuture().join()).isNotNull().isNotSameAs(Thread.currentThread());
    }

    @Test
    void shouldShareResponsesInACrowdUntilSomethingHappens() throws Exception {
        final AtomicLong event = new AtomicLong(1);
        final AtomicLong nowNs = new AtomicLong();
        final AtomicInteger made = new AtomicInteger();
        final Route route = new SharedAnswers(event::get, nowNs::get)
                .of(Directives.get(() -> Directives.complete("number " + made.incrementAndGet())));

        askOften(route, "/a");
        assertThat(made).hasValue(SharedAnswers.FRESH_REQUESTS);
        askOften(route, "/a?format=text");
        assertThat(made.getAndSet(0)).isEqualTo(SharedAnswers.FRESH_REQUESTS + 1);
        event.incrementAndGet();
        askOften(route, "/a");
        assertThat(made.getAndSet(0)).isEqualTo(SharedAnswers.FRESH_REQUESTS);
        nowNs.addAndGet(SharedAnswers.PERIOD_NS);
        askOften(route, "/a");
        assertThat(made).hasValue(SharedAnswers.FRESH_REQUESTS);
    }

    private void askOften(final Route route, final String path) throws Exception {
        for (int i = 0; i < 30; i++) {
            route.handler(server.system)
                    .apply(HttpRequest.GET(path))
                    .toCompletableFuture()
                    .join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /alive HTTP/1.1\r\nHost: localhost\r\n\r\n"})
    void shouldCloseAConnectionWhoseHeadersNeverEnd(final String before) throws Exception {
        assertCutOff(new Socket(), server.port, before + "GET /alive HTTP/1.1\r\nSlow: ");
    }

    @Test
    void shouldCloseSlowConnectionsOfHttpsToo() throws Exception {
        assertCutOff(identity.client(null).sslContext().getSocketFactory().createSocket(), server.httpsPort, "GET /");
        final String beginOfHandshake = "\026\003\001\002\000";
        assertCutOff(new Socket(), server.httpsPort, beginOfHandshake);
    }

    /** The JDK's client does not answer a {@code close_notify}, and reuses a connection while its socket is open. */
    @Test
    void shouldCloseTheSocketOfAnIdleHttpsConnection() throws Exception {
        final SSLSocketFactory factory = identity.client(null).sslContext().getSocketFactory();
        // On a busy host, a handshake can take longer than the shared server waits.
        try (PlayedServer patient = new PlayedServer("totemic.management.request-patience = 5 s")) {
            patient.start(access);
            try (Socket tcp = new Socket(InetAddress.getLoopbackAddress(), patient.httpsPort);
                    Socket tls = factory.createSocket(tcp, "127.0.0.1", patient.httpsPort, false)) {
                tcp.setSoTimeout(20_000);
                tls.getOutputStream()
                        .write("GET /alive HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

                assertThat(tls.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 200");
                assertThat(tcp.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    private static void assertCutOff(final Socket socket, final int port, final String begin) throws IOException {
        try (socket) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            assertThatThrownBy(() -> {
                        socket.getOutputStream().write(begin.getBytes(StandardCharsets.US_ASCII));
                        for (int i = 0; i < 200; i++) {
                            socket.getOutputStream().write('a');
                            Thread.sleep(100);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldKeepAListenerThatSendsNothing() throws Exception {
        try (Socket socket = send("GET /cluster/live HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
            final BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(lines.lines().filter("event: picture"::equals).limit(4)).hasSize(4);
        }
    }

    private Socket send(final String text) throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
