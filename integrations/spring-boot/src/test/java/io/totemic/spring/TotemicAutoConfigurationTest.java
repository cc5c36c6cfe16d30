/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.Config;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.totemic.Totemic;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.protocol.NodeId;
import java.net.DatagramSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.integration.support.locks.LockRegistry;

@Timeout(60)
final class TotemicAutoConfigurationTest {

    private static ConfigurableApplicationContext start(final String properties) {
        return new SpringApplicationBuilder(TotemicAutoConfiguration.class)
                .properties("spring.main.banner-mode=off")
                .run(Arrays.stream(properties.split(" "))
                        .map(each -> "--totemic." + each)
                        .toArray(String[]::new));
    }

    @Test
    void shouldOfferItsBeansAndEndWithTheContext() throws Exception {
        final HealthIndicator health;
        try (ConfigurableApplicationContext context = start("alone=true")) {
            final LockRegistry registry = context.getBean(LockRegistry.class);
            assertThat(registry.executeLocked(
                            "a",
                            () -> context.getBean(EmbeddedNode.class).lock("a").isHeldByCurrentThread()))
                    .isTrue();
            assertThatThrownBy(() -> registry.obtain(new Object())).hasMessageContaining("must be a String");
            assertThat(context.getBean(LockProvider.class)
                            .lock(new LockConfiguration(Instant.now(), "a", Duration.ofHours(1), Duration.ZERO)))
                    .isPresent();
            health = context.getBean(HealthIndicator.class);
            assertThat(health.health().getStatus().getCode()).isEqualTo("UP");
            final SimpleMeterRegistry meters = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(meters);
            awaitUntil(() -> meters.find("totemic.ring.state")
                            .tag("state", "operational")
                            .gauge()
                    != null);
            assertThat(meters.get("totemic.ring.state")
                            .tag("state", "operational")
                            .gauge()
                            .value())
                    .isEqualTo(1);
            awaitUntil(() -> meters.find("totemic.state.budget.limit.bytes").gauge() != null);
            assertThat(meters.get("totemic.node.info").gauge().getId().getTag("cluster"))
                    .isNotBlank();
        }
        assertThat(health.health().getStatus().getCode()).isEqualTo("DOWN");
    }

    @Test
    void shouldTakeANodelist(@TempDir final Path directory) throws Exception {
        final int port;
        try (DatagramSocket free = new DatagramSocket(0)) {
            port = free.getLocalPort();
        }
        try (ConfigurableApplicationContext context =
                start("node-id=7 unencrypted=true cluster.nodelist.node[0].nodeid=7"
                        + " cluster.nodelist.node[0].ring0_addr=127.0.0.1 udp-port=" + port + " state-directory="
                        + directory)) {
            assertThat(context.getBean(Totemic.class).self()).isEqualTo(NodeId.of(7));
        }
    }

    @Test
    void shouldLetACustomizerCompleteTheBuilder(@TempDir final Path directory) throws Exception {
        final int port;
        try (DatagramSocket free = new DatagramSocket(0)) {
            port = free.getLocalPort();
        }
        final NodeBuilderCustomizer fromCode =
                builder -> builder.peer(4, "127.0.0.1").key("k".repeat(128)).port(port);
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(TotemicAutoConfiguration.class)
                .initializers((GenericApplicationContext beans) ->
                        beans.registerBean(NodeBuilderCustomizer.class, () -> fromCode))
                .run("--totemic.state-directory=" + directory, "--spring.main.banner-mode=off")) {
            assertThat(context.getBean(Totemic.class).self()).isEqualTo(NodeId.of(4));
        }
    }

    @Test
    void shouldIgnoreAProfileThatIsNotActive(@TempDir final Path directory) throws Exception {
        Files.writeString(directory.resolve("application.conf"), "totemic.cluster.totem.token = 1234");
        Files.writeString(directory.resolve("application.properties"), """
                totemic.peers=127.0.0.1
                #---
                spring.config.activate.on-profile=dev
                totemic.cluster.totem.secauth=off
                """);
        final int port;
        try (DatagramSocket free = new DatagramSocket(0)) {
            port = free.getLocalPort();
        }
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, before)) {
            thread.setContextClassLoader(loader);
            try (ConfigurableApplicationContext context =
                    start("key=" + "k".repeat(128) + " udp-port=" + port + " state-directory=" + directory)) {
                final Config totem = context.getBean(Totemic.class)
                        .system()
                        .settings()
                        .config()
                        .getConfig("totemic.cluster.totem");

                assertThat(totem.hasPath("secauth")).isFalse();
                assertThat(totem.getInt("token")).isEqualTo(1234);
            }
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "name=a,totemic.alone=true",
        "peers=127.0.0.1,totemic.key-file",
        "peers=127.0.0.1 key=a unencrypted=true,exactly one",
        "peers=127.0.0.1 key=a cluster.totem.secauth=off,secauth = off turns encryption off (from Spring properties",
        "peers=127.0.0.1 key-file=a cluster.totem.crypto_cipher=none,crypto_cipher = none turns encryption off",
        "peers=127.0.0.1 unencrypted=true cluster.totem.keyfile=a,secauth = off turns encryption off",
        "peers=127.0.0.1 unencrypted=true node-id=2,must be 1..1",
        "alone=true peers=a,are both set in commandLineArgs",
        "alone=true servers=http://127.0.0.1:1,are both set in commandLineArgs",
        "alone=true pears=a,totemic.pears",
        "alone=true settings.replica.a=1,totemic.settings.replica.a",
        "alone=true http.writable=true,totemic.http.token-file",
        "alone=true http.token-file=a,totemic.http.address"
    })
    void shouldNameTheWrongProperty(final String properties, final String message) {
        assertThat(NestedExceptionUtils.getMostSpecificCause(catchThrowable(() -> start(properties))))
                .hasMessageContaining(message);
    }

    @Test
    void shouldStartNothingIfDisabled() {
        try (ConfigurableApplicationContext context = start("enabled=false")) {
            assertThat(context.getBeansOfType(EmbeddedNode.class)).isEmpty();
        }
    }
}
