/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.management.access.AccessSettings;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.javadsl.ManagementRouteProvider;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application has registered with Pekko Management on our server, and our routes on the server of that. */
final class PekkoManagementTest {

    private static final AtomicReference<CompletionStage<Boolean>> HEALTH = new AtomicReference<>();

    /** Created by Pekko Management. */
    public static final class Database implements Supplier<CompletionStage<Boolean>> {
        @Override
        public CompletionStage<Boolean> get() {
            return HEALTH.get();
        }
    }

    /** Created by Pekko Management. */
    public static final class Caches implements ManagementRouteProvider {
        @Override
        public Route routes(final ManagementRouteProviderSettings settings) {
            return Directives.path("caches", () -> Directives.complete("done"));
        }
    }

    @Test
    void shouldRunTheChecksOfTheApplication() throws Exception {
        try (PlayedServer server = new PlayedServer("""
                pekko.management.health-checks {
                  readiness-checks.database = "%1$s"
                  liveness-checks.database = "%1$s"
                }""".formatted(Database.class.getName()))) {
            server.start(AccessSettings.READ_ONLY);
            for (final String path : List.of("/ready", "/ready/", "/alive")) {
                HEALTH.set(CompletableFuture.completedFuture(true));
                assertThat(server.send("GET", path).statusCode()).isEqualTo(200);
                HEALTH.set(CompletableFuture.completedFuture(false));
                assertThat(server.send("GET", path).statusCode()).isEqualTo(503);
                HEALTH.set(CompletableFuture.failedFuture(new IllegalStateException("no connection")));
                assertThat(server.send("GET", path).body()).contains("failedCheck", "no connection");
            }
            assertThat(server.send("GET", "/startup/").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void shouldAskTheNodeOnThePathsThatPekkoManagementIsGiven() throws Exception {
        try (PlayedServer server = new PlayedServer("""
                pekko.management.http.base-path = admin
                pekko.management.health-checks { readiness-path = "health/ready", liveness-path = "health/alive" }
                """)) {
            server.start(AccessSettings.READ_ONLY);
            for (final String probe : List.of("/ready", "/alive")) {
                assertThat(server.send("GET", "/admin/health" + probe).body())
                        .contains("OPERATIONAL")
                        .isEqualTo(server.send("GET", probe).body());
            }
        }
    }

    @Test
    void shouldGuardChangesByOtherLibrariesIfThereIsAToken(@TempDir final Path folder) throws Exception {
        final Path token = Files.writeString(Files.createTempFile(folder, "token", ""), "0123456789abcdef");
        final String[] bearer = {"Authorization", "Bearer 0123456789abcdef"};
        try (PlayedServer server =
                new PlayedServer("pekko.management.http { route-providers-read-only = false, routes.caches = \""
                        + Caches.class.getName() + "\" }")) {
            server.start(AccessSettings.READ_ONLY);
            assertThat(server.send("DELETE", "/caches").body()).isEqualTo("done");

            server.start(new AccessSettings(Optional.empty(), Optional.of(token), false));
            assertThat(server.send("GET", "/caches").body()).isEqualTo("done");
            assertThat(server.send("DELETE", "/caches").statusCode()).isEqualTo(401);
            assertThat(server.send("DELETE", "/caches", bearer).body()).isEqualTo("done");
            assertThat(server.send("PUT", "/cluster/cmap/a.b", bearer).statusCode())
                    .isEqualTo(204);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ring"})
    void shouldAppearOnAServerThatRunsAlready(final String prefix, @TempDir final Path folder) throws Exception {
        final String base = prefix.isEmpty() ? "/admin" : "/admin/" + prefix;
        try (PlayedServer server = new PlayedServer("""
                pekko.management.http { port = 0, base-path = admin }
                pekko.management.http.routes.totemic = io.totemic.management.TotemicRoutes
                totemic.management.path-prefix = "%s"
                """.formatted(prefix))) {
            server.port = PekkoManagement.get(server.system)
                    .start()
                    .toCompletableFuture()
                    .join()
                    .getPort();
            assertThat(server.send("GET", base + "/cluster/members/").statusCode())
                    .isEqualTo(404);

            Totemic.get(server.system)
                    .start(TotemicSettings.of(loneNode(folder), NodeId.of(1)))
                    .toCompletableFuture()
                    .join();

            assertThat(server.send("GET", base + "/cluster/members/").body())
                    .contains("\"selfNode\":\"totemic://lone@");
            assertThat(server.send("GET", base).headers().firstValue("Location"))
                    .hasValue(base + "/");
            assertThat(server.send("GET", base + "/").body()).contains("page/main.js");
            assertThat(server.send("GET", base + "/page/main.js").statusCode()).isEqualTo(200);
            assertThat(server.send("GET", base + "/metrics", "Origin", "http://other.example")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(server.send("PUT", base + "/cluster/cmap/a.b").statusCode())
                    .isEqualTo(403);
            assertThat(server.send("GET", "/admin/alive").body()).isEqualTo("OK");
        }
    }

    private static ClusterConfig loneNode(final Path folder) throws IOException {
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return ClusterConfig.fromText("""
                    totem {
                        version: 2
                        secauth: off
                        cluster_name: lone
                        interface {
                            mcastport: %d
                        }
                    }
                    system {
                        state_dir: %s
                    }
                    nodelist {
                        node {
                            nodeid: 1
                            ring0_addr: 127.0.0.1
                        }
                    }
                    """.formatted(free.getLocalPort(), folder));
        }
    }
}
