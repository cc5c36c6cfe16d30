/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Totemic;
import io.totemic.lock.FencedLock;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;

/** Three real applications with their web servers, on loopback. */
@Tag("full")
final class ShopApplicationTest {

    private static final String READINESS = "/actuator/health/readiness";
    private static final String LIVENESS = "/actuator/health/liveness";
    private static final Duration A_WHILE = Duration.ofSeconds(30);

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<Integer, ConfigurableApplicationContext> running = new TreeMap<>();
    private int ringPort;

    @TempDir
    Path directory;

    @BeforeEach
    void findPort() throws SocketException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            ringPort = socket.getLocalPort();
        }
    }

    @AfterEach
    void close() {
        running.values().forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void shouldBeReadyOnlyWithQuorumAndHandOverWhenItIsClosed() {
        start(1);
        assertThat(call(1, "GET", READINESS).statusCode()).isEqualTo(503);
        assertThat(call(1, "GET", READINESS).body()).contains("totemic.map/settings", "totemic.locks/orders");
        assertThat(call(1, "GET", LIVENESS).statusCode()).isEqualTo(200);
        assertThat(call(1, "PUT", "/settings/limit?value=1").statusCode()).isEqualTo(503);
        start(2);
        start(3);
        awaitReadyWithOneLeader();
        assertThat(call(1, "PUT", "/settings/limit?value=100").statusCode()).isEqualTo(200);
        assertThat(call(2, "GET", "/settings/unit").statusCode()).isEqualTo(404);
        await(
                "an order is shipped",
                () -> call(3, "POST", "/orders/17/shipment").statusCode() == 200);

        assertThat(running.get(1).getBean(LockRegistry.class).obtain("a")).isInstanceOf(FencedLock.class);

        final int leader = leaders().get(0);
        final Totemic closed = running.get(leader).getBean(Totemic.class);
        running.remove(leader).close();
        assertThat(closed.whenTerminated().toCompletableFuture()).isCompleted();
        awaitReadyWithOneLeader();
        start(leader);
        awaitReadyWithOneLeader();
        assertThat(call(leader, "GET", "/settings/limit").body()).isEqualTo("100");

        running.get(1).getBean(Totemic.class).leave();
        await(
                "an application without its node is not alive",
                () -> call(1, "GET", LIVENESS).statusCode() == 503);
        assertThat(call(1, "GET", READINESS).statusCode()).isEqualTo(503);
    }

    private void start(final int node) {
        running.put(
                node,
                SpringApplication.run(
                        ShopApplication.class,
                        "--server.port=0",
                        "--logging.level.root=WARN",
                        "--totemic.node-id=" + node,
                        "--totemic.http.address=127.0.0.1:0",
                        "--totemic.settings.replicas.hand-over=1s",
                        "--totemic.state-directory=" + directory.resolve("node-" + node),
                        "--totemic.udp-port=" + ringPort));
    }

    private void awaitReadyWithOneLeader() {
        await("all are ready", () -> running.keySet().stream()
                .allMatch(node -> call(node, "GET", READINESS).statusCode() == 200));
        await("one leads", () -> leaders().size() == 1);
    }

    private List<Integer> leaders() {
        return running.keySet().stream()
                .filter(node -> call(node, "GET", "/leader").body().equals("true"))
                .toList();
    }

    private HttpResponse<String> call(final int node, final String method, final String path) {
        final String port = running.get(node).getEnvironment().getProperty("local.server.port");
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(A_WHILE)
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    private static void await(final String what, final BooleanSupplier condition) {
        within(A_WHILE).alias(what).until(condition::getAsBoolean);
    }
}
