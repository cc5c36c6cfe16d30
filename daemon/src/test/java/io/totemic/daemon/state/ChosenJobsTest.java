/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChosenJobsTest {

    @ParameterizedTest
    @CsvSource({"504, 4, 1", "503, 1, 1", "409, 3, 2", "204, 0, 2"})
    void shouldTellAnUnknownOutcomeFromAFailure(final int answer, final int exitStatus, final int expectedRequests)
            throws IOException {
        final AtomicInteger requests = new AtomicInteger();
        final HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/cluster/retry-job", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        node.start();
        try {
            DataCommandTest.run(
                    exitStatus,
                    "retry mails a b --node 127.0.0.1:" + node.getAddress().getPort());
            assertThat(requests).hasValue(expectedRequests);
        } finally {
            node.stop(0);
        }
    }
}
