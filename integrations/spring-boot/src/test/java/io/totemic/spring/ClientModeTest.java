/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.Totemic;
import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.integration.support.locks.LockRegistry;

@Timeout(120)
final class ClientModeTest {
    private static final String TOKEN = "token-of-the-clients";

    @TempDir
    Path directory;

    /** A bean that writes while it is destroyed. */
    record Farewell(Coordinator coordinator) implements DisposableBean {
        @Override
        public void destroy() {
            coordinator.map("words", String.class, String.class).asMap().put("last", "goodbye");
        }
    }

    private static ConfigurableApplicationContext start(final String properties, final Class<?>... beans) {
        return new SpringApplicationBuilder(beans)
                .sources(TotemicAutoConfiguration.class)
                .properties("spring.main.banner-mode=off")
                .run(Arrays.stream(properties.split(" "))
                        .map(each -> "--totemic." + each)
                        .toArray(String[]::new));
    }

    private static Optional<SimpleLock> claim(final ConfigurableApplicationContext context) {
        return context.getBean(LockProvider.class)
                .lock(new LockConfiguration(Instant.now(), "job", Duration.ofHours(1), Duration.ZERO));
    }

    private static String healthOf(final ConfigurableApplicationContext context) {
        return context.getBean(HealthIndicator.class).health().getStatus().getCode();
    }

    private ConfigurableApplicationContext startNode(final int port) throws Exception {
        final String command = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=node"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout key -out certificate";
        assertThat(new ProcessBuilder(command.split(" "))
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        final Path tokens = Files.writeString(Files.createTempFile(directory, "tokens", ""), TOKEN);
        final ConfigurableApplicationContext node =
                start("alone=true http.address=127.0.0.1:0 http.client-token-file=%s https.address=127.0.0.1:%d"
                                .formatted(tokens, port)
                        + " https.key=%1$s/key https.certificate=%1$s/certificate".formatted(directory));
        awaitUntil(node.getBean(Coordinator.class)::isReady);
        return node;
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // needs openssl
    void shouldNeedOnlyTheFolderForClients() throws Exception {
        final int port = freePort();
        try (ConfigurableApplicationContext node = startNode(port)) {
            Files.copy(directory.resolve("certificate"), directory.resolve("ca.crt"));
            Files.writeString(directory.resolve("token"), TOKEN);
            Files.writeString(directory.resolve("servers"), "https://127.0.0.1:" + port + "\r\n");

            try (ConfigurableApplicationContext client = start("client-folder=" + directory)) {
                assertThat(claim(client)).isPresent();
                assertThat(claim(node)).isEmpty();
            }
        }
    }

    private String clientOf(final int port) {
        return "servers[0]=https://127.0.0.1:%d ca-file=%s/certificate token=%s".formatted(port, directory, TOKEN);
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            return free.getLocalPort();
        }
    }

    @Test
    @Tag("full")
    void shouldShareLocksAndJobsWithANodeAndCloseLast() throws Exception {
        final int port = freePort();
        try (ConfigurableApplicationContext node = startNode(port)) {
            final Coordinator onNode = node.getBean(Coordinator.class);
            final Map<String, String> words =
                    onNode.map("words", String.class, String.class).asMap();
            try (ConfigurableApplicationContext client = start(clientOf(port), Farewell.class)) {
                assertThat(client.getBean(Coordinator.class)).isInstanceOf(TotemicClient.class);
                assertThat(client.getBeanNamesForType(Totemic.class)).isEmpty();
                assertThat(healthOf(client)).isEqualTo("UP");
                assertThat(client.getBean(LockRegistry.class)
                                .executeLocked("a", () -> onNode.lock("a").tryLock()))
                        .isFalse();

                final SimpleLock job = claim(client)
                        .orElseThrow()
                        .extend(Duration.ofHours(2), Duration.ZERO)
                        .orElseThrow();
                assertThat(claim(node)).isEmpty();
                job.unlock();
                assertThat(claim(node)).isPresent();
                assertThat(claim(client)).isEmpty();
            }
            assertThat(words).containsEntry("last", "goodbye");
            assertThatThrownBy(() -> start(clientOf(port) + "-wrong"))
                    .rootCause()
                    .hasMessageContaining("401");
        }
    }

    @Test
    @Tag("full")
    void shouldSkipJobsAndBeOutOfServiceWithoutAServer() throws Exception {
        final int port = freePort();
        try (ConfigurableApplicationContext node = startNode(port);
                ConfigurableApplicationContext client = start(clientOf(port) + " timeout=1h")) {
            node.getBean(Coordinator.class).close();
            awaitUntil(() -> healthOf(client).equals("OUT_OF_SERVICE"));
            assertThat(claim(client)).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void shouldGiveBackAClaimWhoseAttemptWasInterrupted() throws Exception {
        final int port = freePort();
        try (ConfigurableApplicationContext node = startNode(port);
                ConfigurableApplicationContext client = start(clientOf(port))) {
            claim(client).orElseThrow().unlock();
            Thread.currentThread().interrupt();
            final Optional<SimpleLock> early = claim(client);
            assertThat(Thread.interrupted()).isTrue();
            early.ifPresent(SimpleLock::unlock);
            // Writes keep their order, so the abandoned claim has been made when this one is answered.
            client.getBean(Coordinator.class)
                    .map(JobClaims.MAP, String.class, String.class)
                    .asMap()
                    .put("later", "");
            awaitUntil(() -> claim(node).isPresent());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "servers=https://127.0.0.1:1 peers=127.0.0.1, but not both",
        "servers=https://127.0.0.1:1 cluster.nodelist.node[0].nodeid=1, but not both",
        "servers=https://127.0.0.1:1, needs either totemic.token-file or totemic.token",
        "servers=127.0.0.1:1 token=a, totemic.servers: the server is",
        "servers=https://127.0.0.1:1 token-file=absent, totemic.token-file: the token file cannot be read",
        "client-folder=absent, totemic.client-folder: absent must be a readable folder",
        "client-folder=absent peers=127.0.0.1, set either totemic.client-folder",
        "alone=true http.client-token-file=a, needs totemic.http.address",
        "alone=true https.address=:0, set all of totemic.https.address"
    })
    void shouldNameTheWrongProperty(final String properties, final String message) {
        assertThatThrownBy(() -> start(properties)).hasStackTraceContaining(message);
    }

    @Test
    void shouldWarnOfThePropertiesOfTheOtherMode() {
        final Map<String, Object> properties = new HashMap<>(Map.of("totemic.servers", "https://127.0.0.1:1"));
        final StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        assertThat(PropertyNames.whyIgnored("totemic.key-file", environment, false))
                .isPresent();
        assertThat(PropertyNames.whyIgnored("totemic.token.file", environment, false))
                .isEmpty();
        properties.remove("totemic.servers");
        assertThat(PropertyNames.whyIgnored("totemic.token.file", environment, false))
                .isPresent();
        properties.put("totemic.alone", true);
        assertThat(PropertyNames.whyIgnored("totemic.token.file", environment, false))
                .isEmpty();
    }
}
