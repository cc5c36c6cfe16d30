/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server of the JDK whose handshakes wait for the test. */
@Timeout(60)
final class SlowHandshakeTest {
    private static final List<Call> CALLS = List.of(new SessionCall.CheckStates(List.of()));
    private static final String PASSWORD = "secret";

    private final AtomicInteger handshakes = new AtomicInteger();
    private final CompletableFuture<Void> hasBegun = new CompletableFuture<>();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private SSLContext tls;
    private HttpsServer server;
    private HttpTransport transport;

    private static SSLContext selfSigned(final Path file) throws Exception {
        final String keytool = System.getProperty("java.home") + "/bin/keytool";
        final String options = "-genkeypair -keyalg EC -dname CN=a -ext san=ip:127.0.0.1 -storepass " + PASSWORD;
        final List<String> command = new ArrayList<>(List.of(keytool, "-keystore", file.toString()));
        command.addAll(List.of(options.split(" ")));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        final KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        final KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    @BeforeEach
    void start(@TempDir final Path directory) throws Exception {
        tls = selfSigned(directory.resolve("keys"));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(final HttpsParameters parameters) {
                handshakes.incrementAndGet();
                hasBegun.complete(null);
                mayEnd.join();
                super.configure(parameters);
            }
        });
        server.createContext("/", exchange -> {
            final byte[] body = WireJson.encodeAnswers(List.of(new Answer.Done()), Forms.RAW);
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        transport = transportWith(1);
    }

    /** A client with several servers does not suspect a load balancer behind them. */
    private HttpTransport transportWith(final int servers) {
        return new HttpTransport(
                Collections.nCopies(
                        servers,
                        ServerUrl.of("https://127.0.0.1:" + server.getAddress().getPort())),
                () -> "token",
                Optional.of(tls),
                InetAddress::getAllByName);
    }

    @AfterEach
    void stop() {
        mayEnd.complete(null);
        transport.close();
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void shouldUseTheHandshakeOfABatchThatWasGivenUp(final boolean isLineAbandoned) {
        final Transport.Line line = transport.lineTo(0);
        final CompletableFuture<Transport.Response> first = new CompletableFuture<>();
        final Runnable giveUp = line.send(CALLS, first::complete);
        hasBegun.join();
        giveUp.run();
        if (isLineAbandoned) {
            line.abandon();
        }
        mayEnd.complete(null);
        assertThat(first.join()).isInstanceOf(Transport.Failed.class);

        final CompletableFuture<Transport.Response> second = new CompletableFuture<>();
        (isLineAbandoned ? transport.lineTo(0) : line).send(CALLS, second::complete);

        assertThat(second.join()).isEqualTo(new Transport.Answered(List.of(new Answer.Done())));
        assertThat(handshakes).hasValue(1);
    }

    @Test
    void shouldBeginNoSecondHandshakeBecauseAWaitingBatchWasGivenUp() {
        final Transport.Line line = transport.lineTo(0);
        line.pinTo(1);
        final CompletableFuture<Transport.Response> first = new CompletableFuture<>();
        final var _ = line.send(CALLS, first::complete);
        hasBegun.join();
        final CompletableFuture<Transport.Response> impatient = new CompletableFuture<>();
        final Runnable giveUp = line.send(CALLS, impatient::complete);
        assertThat(impatient).failsWithin(Duration.ofMillis(100));
        giveUp.run();
        assertThat(impatient.join()).isInstanceOf(Transport.Failed.class);

        final CompletableFuture<Transport.Response> last = new CompletableFuture<>();
        final Runnable giveUpLast = line.send(CALLS, last::complete);
        assertThat(last).failsWithin(Duration.ofMillis(100));
        giveUpLast.run();

        // A batch that had begun a handshake would wait for its end.
        assertThat(last).succeedsWithin(Duration.ofSeconds(3)).isInstanceOf(Transport.Failed.class);
        mayEnd.complete(null);
        assertThat(first.join()).isEqualTo(new Transport.Answered(List.of(new Answer.Done())));
    }

    @Test
    void shouldLetASearchWaitForTheHandshakeOfItsEarlierQuestion() {
        transport.close();
        transport = transportWith(2);
        final Transport.Line line = transport.lineTo(0);
        final Runnable giveUp = line.send(CALLS, response -> {});
        hasBegun.join();
        giveUp.run();
        line.abandon();

        final CompletableFuture<Transport.Response> second = new CompletableFuture<>();
        transport.lineTo(0).send(CALLS, second::complete);
        assertThat(second).failsWithin(Duration.ofMillis(300));
        mayEnd.complete(null);

        assertThat(second.join()).isEqualTo(new Transport.Answered(List.of(new Answer.Done())));
        assertThat(handshakes).hasValue(1);
    }
}
