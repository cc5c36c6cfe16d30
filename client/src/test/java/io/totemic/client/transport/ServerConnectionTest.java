/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ServerConnectionTest {
    private static final String HINT = "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n";
    private static final String EMPTY_LIST = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n[]";

    private ServerConnection connection;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
            connection = new ServerConnection(ServerUrl.ofNode("http://a_b:" + listener.getLocalPort() + "/below/"));
            connection.connect(loopback, Duration.ZERO);
            connection.shakeHands(null);
            server = listener.accept();
        }
    }

    @AfterEach
    void close() throws IOException {
        connection.close();
        server.close();
    }

    private ServerReply answered(final String response) throws IOException {
        server.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        return connection.send("POST", "/call?a=%20", "secret", Map.of("More", "1"), new byte[] {'{', '}'});
    }

    @Test
    void shouldSendBelowThePathOfTheServer() throws IOException {
        assertThat(answered(EMPTY_LIST).success()).isEqualTo("[]");

        assertThat(server.getInputStream().readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("POST /below/call?a=%20 HTTP/1.1\r\nHost: a_b:" + server.getLocalPort()
                        + "\r\nMore: 1\r\nAuthorization: Bearer secret\r\nContent-Length: 2\r\n\r\n{}");
    }

    @Test
    void shouldReadResponsesOneAfterAnother() throws IOException {
        final ServerReply chunked =
                answered("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n2;x\r\nbc\r\n0\r\n\r\n");
        assertThat(chunked.bytes()).asString(StandardCharsets.UTF_8).isEqualTo("abc");
        assertThat(chunked.keepsConnection()).isTrue();
        assertThat(connection.isQuiet()).isTrue();
        assertThat(answered("HTTP/1.1 204 No Content\r\n\r\n").bytes()).isEmpty();
        assertThat(answered("HTTP/1.1 429 Busy\r\nconnection: Close\r\nContent-Length: 1\r\n\r\nd"))
                .returns(429, ServerReply::status)
                .returns(false, ServerReply::keepsConnection);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "SSH-2.0\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n[]",
                "HTTP/1.1 200 OK\r\nContent-Length: many\r\n\r\n[]",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]\r\n"
            })
    void shouldRefuseAResponseThatIsTornOrGarbled(final String response) throws IOException {
        server.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        server.shutdownOutput();

        assertThatIOException()
                .isThrownBy(() ->
                        connection.send("GET", "/", null, Map.of(), new byte[0]).bytes());
    }

    @Test
    void shouldSkipInterimResponsesButNotForEver() throws IOException {
        assertThat(answered(HINT + HINT + EMPTY_LIST).bytes()).hasSize(2);
        assertThatIOException()
                .isThrownBy(() -> answered(HINT.repeat(100) + EMPTY_LIST))
                .withMessageContaining("interim");
    }

    @Test
    void shouldBreakOffADownloadWithoutWaitingForItsRest() throws IOException {
        try (InputStream body = answered("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\na").stream()) {
            assertThat(body.read()).isEqualTo('a');
        }

        assertThat(connection.isQuiet()).isFalse();
    }
}
