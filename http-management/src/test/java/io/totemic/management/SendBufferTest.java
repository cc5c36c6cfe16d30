/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.management.access.AccessSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The kernel must not hide a listener that does not read. The program {@code ss} shows what it may buffer. */
@Tag("full")
@Timeout(60)
final class SendBufferTest {

    /** Linux doubles the size that a program asks for. */
    private static final String SMALL_BUFFER = ",tb" + 2 * 16 * 1024 + ",";

    @Test
    void shouldShrinkOnlyTheBufferOfAListener() throws Exception {
        assumeThat(Path.of("/usr/bin/ss")).isExecutable();
        try (PlayedServer server = new PlayedServer("")) {
            server.start(AccessSettings.READ_ONLY);

            assertThat(serversSocketAfter("/alive", server.port))
                    .contains(",tb")
                    .doesNotContain(SMALL_BUFFER);
            assertThat(serversSocketAfter("/cluster/events", server.port)).contains(SMALL_BUFFER);
        }
    }

    private static String serversSocketAfter(final String path, final int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            final String request =
                    "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream, */*\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            final Process ss = new ProcessBuilder(
                            "/usr/bin/ss", "-tmn", "sport = :" + port + " and dport = :" + socket.getLocalPort())
                    .start();
            return new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
