/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.totemic.NamePrefix;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One name for two servers of the JDK, which answer with the last byte of their address as their node. */
@Timeout(30)
final class HttpTransportTest {
    private static final List<Call> CALLS = List.of(new SessionCall.OpenSession(null, null, null));

    private final List<HttpServer> servers = new ArrayList<>();
    private final CompletableFuture<Void> nameServerIsBack = new CompletableFuture<>();
    private volatile Addresses.Resolver names = addresses(1, 2);
    private int port;
    private HttpTransport transport;

    private static InetAddress address(final int last) {
        try {
            return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
        } catch (final UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private static Addresses.Resolver addresses(final int... lasts) {
        return host -> IntStream.of(lasts).mapToObj(HttpTransportTest::address).toArray(InetAddress[]::new);
    }

    @BeforeEach
    void start() throws IOException {
        for (final int node : List.of(1, 2)) {
            final HttpServer server = HttpServer.create(new InetSocketAddress(address(node), port), 0);
            final byte[] answer = WireJson.encodeAnswers(
                    List.of(new Answer.SessionOpened("s", node, 10_000, Call.VERSION, true, null)), Forms.RAW);
            server.createContext("/", exchange -> {
                // So each call needs a new connection.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
                exchange.close();
            });
            server.start();
            servers.add(server);
            port = server.getAddress().getPort();
        }
    }

    private Transport.Line line() {
        if (transport == null) {
            final List<ServerUrl> urls = List.of(ServerUrl.of("http://localhost:" + port));
            transport = new HttpTransport(urls, () -> "token", Optional.empty(), host -> names.addressesOf(host));
        }
        return transport.lineTo(0);
    }

    @AfterEach
    void stop() {
        nameServerIsBack.complete(null);
        Optional.ofNullable(transport).ifPresent(HttpTransport::close);
        servers.forEach(server -> server.stop(0));
    }

    /** The node that answers, or why none does. */
    private static String call(final Transport.Line line) {
        final CompletableFuture<Transport.Response> response = new CompletableFuture<>();
        line.send(CALLS, response::complete);
        return response.join() instanceof Transport.Answered answered
                ? "node " + ((Answer.SessionOpened) answered.answers().get(0)).node()
                : ((Transport.Failed) response.join()).explanation();
    }

    @Test
    void shouldTryEveryAddressOfAName() {
        names = addresses(3, 4, 2);
        assertThat(call(line())).isEqualTo("node 2");

        names = addresses(3, 4);
        assertThat(call(line())).isEqualTo("it accepts no connection");
    }

    @Test
    void shouldKeepASessionAtItsAddressAndBeginTheNextOneElsewhere() {
        final Transport.Line first = line();
        assertThat(call(first)).isEqualTo("node 1");

        names = addresses(2, 1);
        assertThat(List.of(call(line()), call(first), call(line()))).containsExactly("node 2", "node 1", "node 1");
        names = addresses(2);
        assertThat(call(first)).isEqualTo("node 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoOnWhileTheNameCannotBeResolved(final boolean isHanging) {
        final Transport.Line first = line();
        assertThat(call(first)).isEqualTo("node 1");

        names = host -> {
            if (isHanging) {
                nameServerIsBack.join();
            }
            throw new UnknownHostException(host);
        };

        assertThat(List.of(call(first), call(line()))).containsExactly("node 1", "node 2");
    }

    @Test
    void shouldNotGiveUpBeforeEachAddressHasDeniedTheClient() {
        servers.get(0).createContext("/client/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(401, 1);
            exchange.getResponseBody().write(' ');
            exchange.close();
        });
        line();

        try (TotemicClient client = TotemicClient.over(transport)) {
            assertThatNoException().isThrownBy(client::awaitSession);
        }
    }

    @Test
    @Tag("full")
    void shouldBlameANameServerThatHangs() {
        names = host -> {
            nameServerIsBack.join();
            throw new UnknownHostException(host);
        };
        line();

        final SessionWish wish = new SessionWish("client", Duration.ofSeconds(10));
        try (TotemicClient client = new TotemicClient(transport, wish, Duration.ofSeconds(5), true, NamePrefix.NONE)) {
            assertThatThrownBy(client::awaitSession).hasMessageContaining("the name server has not answered yet");
        }
    }

    @Test
    void shouldSayThatANameHasNeverBeenResolved() {
        names = host -> {
            throw new UnknownHostException(host);
        };
        assertThat(call(line())).isEqualTo("its name cannot be resolved");

        names = addresses(2);
        assertThat(call(line())).isEqualTo("node 2");
    }

    @ParameterizedTest
    @CsvSource({
        "https://shop_keeper_1:7627/, shop_keeper_1, 7627",
        "https://a_b, a_b, 443",
        "https://keeper.1a:1, keeper.1a, 1",
        "http://[::1], [::1], 80"
    })
    void shouldReadHostAndPort(final String url, final String host, final int expectedPort) {
        assertThat(ServerUrl.of(url))
                .extracting(ServerUrl::host, ServerUrl::port)
                .containsExactly(host, expectedPort);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://a_b:99999", "https://user@a_b", "http://a_b", "a_b:7627", "https://a:99999"})
    void shouldRefuseAUrlThatCannotWork(final String url) {
        assertThatIllegalArgumentException().isThrownBy(() -> ServerUrl.of(url)).withMessageContaining("must be a URL");
    }
}
