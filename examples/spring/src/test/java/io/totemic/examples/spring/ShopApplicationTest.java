/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Totemic;
import io.totemic.lock.FencedLock;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Three instances that are nodes and one that is a client, with their web servers and a real database. */
@Tag("full")
final class ShopApplicationTest {

    private static final String READINESS = "/actuator/health/readiness";
    private static final String LIVENESS = "/actuator/health/liveness";
    private static final int CLIENT = 4;
    private static final int ORDERS = 20;
    private static final Duration A_WHILE = Duration.ofSeconds(30);

    private final HttpClient client = HttpClient.newHttpClient();
    private final NavigableMap<Integer, ConfigurableApplicationContext> running = new TreeMap<>();
    private int ringPort;
    private int httpPort;

    @TempDir
    Path directory;

    @TempDir
    Path databaseFolder;

    private Postgres postgres;

    @BeforeEach
    void prepare() throws IOException {
        postgres = new Postgres(databaseFolder);
        Files.writeString(
                Files.createFile(
                        directory.resolve("token"),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                "a-token-of-the-shop-that-is-long-enough");
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            ringPort = socket.getLocalPort();
        }
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            httpPort = socket.getLocalPort();
        }
    }

    @AfterEach
    void close() throws IOException {
        running.descendingMap().values().forEach(ConfigurableApplicationContext::close);
        if (postgres != null) {
            postgres.stop();
        }
    }

    @Test
    void shouldSellOnNodesAndClientsAndHandOverWhenItIsClosed() throws IOException {
        start(1);
        assertThat(call(1, "GET", READINESS).statusCode()).isEqualTo(503);
        assertThat(call(1, "GET", READINESS).body()).contains("totemic.map/prices");
        assertThat(call(1, "GET", LIVENESS).statusCode()).isEqualTo(200);
        start(2);
        start(3);
        awaitReadyWithOneLeader();
        assertThat(call(1, "PUT", "/prices/tea?cents=100").statusCode()).isEqualTo(200);
        assertThat(call(2, "GET", "/prices/cake").statusCode()).isEqualTo(404);
        startClient();
        sellOnAllInstances();
        refuseAFormerHolder();
        running.remove(CLIENT).close();

        assertThat(running.get(1).getBean(LockRegistry.class).obtain("a")).isInstanceOf(FencedLock.class);

        final int leader = leaders().get(0);
        final Totemic closed = running.get(leader).getBean(Totemic.class);
        running.remove(leader).close();
        assertThat(closed.whenTerminated().toCompletableFuture()).isCompleted();
        awaitReadyWithOneLeader();
        start(leader);
        awaitReadyWithOneLeader();
        assertThat(call(leader, "GET", "/prices/tea").body()).isEqualTo("100");

        running.get(1).getBean(Totemic.class).leave();
        await(
                "an application without its node is not alive",
                () -> call(1, "GET", LIVENESS).statusCode() == 503);
        assertThat(call(1, "GET", READINESS).statusCode()).isEqualTo(503);
    }

    private void sellOnAllInstances() {
        // Each order is sent twice, to different instances.
        IntStream.range(0, 2 * ORDERS)
                .parallel()
                .forEach(number -> assertThat(call(1 + number % CLIENT, "PUT", "/orders/" + number / 2 + "?item=tea")
                                .statusCode())
                        .isEqualTo(200));

        assertThat(number("SELECT 1000000 - pieces FROM stock")).isEqualTo(ORDERS);
        await("each order has its mail", () -> number("SELECT count(*) FROM mails") == ORDERS);
        await("a report has them all", () -> number("SELECT coalesce(max(orders), 0) FROM reports") == ORDERS);
        await(
                "all have heard of an order",
                () -> running.keySet().stream()
                        .allMatch(instance ->
                                call(instance, "GET", "/latest-order").body().contains("tea")));
    }

    private void refuseAFormerHolder() {
        database().sql("UPDATE stock SET token = 'ffffffff'").update();

        assertThat(call(1, "PUT", "/orders/late?item=tea").statusCode()).isEqualTo(409);
        assertThat(number("SELECT count(*) FROM orders")).isEqualTo(ORDERS);
    }

    private JdbcClient database() {
        return running.get(1).getBean(JdbcClient.class);
    }

    private long number(final String query) {
        return database().sql(query).query(Long.class).single();
    }

    private void start(final int node) {
        run(
                node,
                "--totemic.http.address=127.0.0.1:" + (node == 1 ? httpPort : 0),
                "--totemic.http.client-token-file=" + directory.resolve("token"),
                "--totemic.settings.replicas.hand-over=1s",
                "--totemic.state-directory=" + directory.resolve("node-" + node),
                "--totemic.udp-port=" + ringPort);
    }

    private void startClient() throws IOException {
        Files.writeString(directory.resolve("servers"), "http://127.0.0.1:" + httpPort);
        // The folder must have an authority, although plain HTTP does not use it.
        final String authority = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=shop -keyout key -out ca.crt";
        assertThat(new ProcessBuilder(authority.split(" "))
                        .directory(directory.toFile())
                        .start()
                        .onExit()
                        .join()
                        .exitValue())
                .isZero();
        run(CLIENT, "--spring.profiles.active=client", "--totemic.client-folder=" + directory);
    }

    private void run(final int instance, final String... own) {
        final Stream<String> common = Stream.of(
                "--server.port=0",
                "--management.endpoint.health.group.readiness.show-details=always",
                "--logging.level.root=WARN",
                "--shop.instance=" + instance,
                "--shop.report-cron=* * * * * *",
                "--spring.datasource.url=" + postgres.url());
        running.put(
                instance,
                SpringApplication.run(
                        ShopApplication.class,
                        Stream.concat(common, Stream.of(own)).toArray(String[]::new)));
    }

    private void awaitReadyWithOneLeader() {
        await(
                "all are ready",
                () -> running.keySet().stream()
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
