/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server of the JDK plays a balancer, which passes its connections to the nodes 1, 2 and 3 in turn. */
@Timeout(30)
final class BalancedTransportTest {
    private static final int NODES = 3;

    private final Map<InetSocketAddress, Integer> nodeOfConnection = new ConcurrentHashMap<>();
    private HttpServer balancer;
    private HttpTransport transport;

    @BeforeEach
    void start() throws IOException {
        balancer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        balancer.createContext("/", this::answer);
        balancer.start();
        transport = new HttpTransport(
                List.of(ServerUrl.of("http://127.0.0.1:" + balancer.getAddress().getPort())),
                () -> "token",
                Optional.empty(),
                InetAddress::getAllByName);
    }

    private void answer(final HttpExchange exchange) throws IOException {
        nodeOfConnection.putIfAbsent(exchange.getRemoteAddress(), 1 + nodeOfConnection.size() % NODES);
        final int node = nodeOfConnection.get(exchange.getRemoteAddress());
        final String wanted = exchange.getRequestHeaders().getFirst(Transport.NODE_HEADER);
        final byte[] body =
                WireJson.encodeAnswers(List.of(new Answer.Checked(node, List.of(), List.of(), null)), Forms.RAW);
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(wanted == null || Integer.parseInt(wanted) == node ? 200 : 421, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void stop() {
        transport.close();
        balancer.stop(0);
    }

    private static long nodeOf(final Transport.Line line) {
        final CompletableFuture<Transport.Response> response = new CompletableFuture<>();
        line.send(List.of(new SessionCall.CheckStates(List.of())), response::complete);
        return ((Answer.Checked) Attachment.answerOf(response.join())).node();
    }

    @Test
    void shouldSearchOverAConnectionThatHasMissedItsNode() {
        final Transport.Line own = transport.lineTo(0);
        own.pinTo(3);
        assertThat(nodeOf(own)).isEqualTo(3);
        assertThat(nodeOfConnection).hasSize(3);

        assertThat(nodeOf(transport.lineTo(0))).isEqualTo(2);
        assertThat(nodeOf(own)).isEqualTo(3);
        assertThat(nodeOfConnection).hasSize(3);
    }
}
