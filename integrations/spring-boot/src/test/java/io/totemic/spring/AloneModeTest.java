/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.node.Loopback;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An instance that was given a cluster never runs alone by accident. */
final class AloneModeTest {
    private static final String ALONE = "totemic.alone: true\n";
    private static final String PEERS = "totemic.peers: a,b,c\n";

    @TempDir
    private Path directory;

    private void write(final String name, final String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private StandardEnvironment environment(final Map<String, Object> variables, final String... arguments) {
        final StandardEnvironment environment = new StandardEnvironment();
        final String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        environment
                .getPropertySources()
                .addFirst(new SimpleCommandLinePropertySource(
                        Stream.concat(Stream.of("--spring.config.location=" + directory + "/"), Stream.of(arguments))
                                .toArray(String[]::new)));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return environment;
    }

    private boolean isAlone(final String... arguments) {
        final AloneMode mode = new AloneMode(environment(Map.of(), arguments));
        mode.check();
        return mode.isOn();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peers: a,b,c",
                "dns.name: shop.svc",
                "servers: https://a:7627",
                "client-folder: clients",
                "clientFolder: clients",
                "cluster.nodelist.node[0].ring0_addr: a",
                "settings.discovery.dns.name: shop.svc"
            })
    void shouldLetTheHigherSourceChoose(final String cluster) throws IOException {
        write("application.properties", ALONE);
        write("application-prod.properties", "totemic." + cluster);
        write("application-test.properties", ALONE);
        write("application-both.properties", ALONE + "totemic." + cluster);

        assertThat(isAlone()).isTrue();
        assertThat(isAlone("--spring.profiles.active=prod")).isFalse();
        assertThat(isAlone("--spring.profiles.active=prod,test")).isTrue();
        assertThat(isAlone("--spring.profiles.active=test,prod")).isFalse();
        assertThat(isAlone("--spring.profiles.active=prod", "--totemic.alone=true"))
                .isTrue();
        assertThat(isAlone("--spring.profiles.active=both", "--totemic.alone=false"))
                .isFalse();
        assertThatThrownBy(() -> isAlone("--spring.profiles.active=both"))
                .hasMessageContainingAll("totemic.alone=true and totemic.", "application-both.properties");
    }

    @ParameterizedTest
    @CsvSource({
        "TOTEMIC_PEERS, false",
        "TOTEMIC_PEERS_0, false",
        "TOTEMIC_DNS_NAME, false",
        "TOTEMIC_CLUSTER_NODELIST_NODE_0_RING0_ADDR, false",
        "TOTEMIC_SERVERS, true",
        "TOTEMIC_CLIENT_FOLDER, true",
        "TOTEMIC_CLIENTFOLDER, true"
    })
    void shouldRankTheEnvironmentAboveFiles(final String variable, final boolean isClient) throws IOException {
        write("application.properties", ALONE);
        final StandardEnvironment environment = environment(Map.of(variable, "a"));
        assertThat(new AloneMode(environment).isOn()).isFalse();
        assertThat(ClientMode.isOn(environment)).isEqualTo(isClient);

        // Where @SpringBootTest puts its properties.
        environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of("totemic.alone", "true")));
        assertThat(new AloneMode(environment).isOn()).isTrue();
        assertThat(ClientMode.isOn(environment)).isFalse();
    }

    @Test
    void shouldRankAnImportAndALaterDocumentAboveTheirFile() throws IOException {
        write("cluster.properties", PEERS);
        write("application.properties", ALONE + "spring.config.import: cluster.properties");
        assertThat(isAlone()).isFalse();

        write("application.properties", ALONE + "#---\nspring.config.activate.on-profile: prod\n" + PEERS);
        assertThat(isAlone()).isTrue();
        assertThat(isAlone("--spring.profiles.active=prod")).isFalse();
    }

    @Test
    void shouldSeeNoClusterInAnEmptyValue() throws IOException {
        write("application.properties", ALONE + "totemic.peers: ${SHOP_PEERS:}");
        assertThat(isAlone()).isTrue();
        assertThatThrownBy(new AloneMode(environment(Map.of("SHOP_PEERS", "a,b")))::check)
                .hasMessageContaining("totemic.peers");

        write("application.properties", ALONE + PEERS);
        assertThat(isAlone("--totemic.peers=")).isTrue();
    }

    @Test
    void shouldRankAFileOfTheNodeWithTheSystemPropertyThatNamesIt() throws IOException {
        write("application.properties", ALONE);
        System.setProperty("config.file", directory.resolve("prod.conf").toString());
        try {
            write("prod.conf", "pekko.loglevel = INFO");
            assertThat(isAlone()).isTrue();
            write("prod.conf", "totemic.discovery.dns.name = shop.svc");
            assertThat(isAlone()).isFalse();
        } finally {
            System.clearProperty("config.file");
            ConfigFactory.invalidateCaches();
        }
    }

    @Test
    void shouldStartTheNodeOfTheProfile() throws IOException {
        write("application.properties", ALONE);
        write("application-prod.properties", """
                totemic.peers: 127.0.0.2,127.0.0.1
                totemic.node-id: 2
                totemic.unencrypted: true
                totemic.udp-port: %d
                """.formatted(Loopback.freePorts(1).get(0)));
        final String[] arguments = {"--spring.config.location=" + directory + "/", "--spring.profiles.active=prod"};
        assertThatThrownBy(() -> application().run(arguments)).hasStackTraceContaining("totemic.state-directory");

        try (var context =
                application().properties("totemic.state-directory=" + directory).run(arguments)) {
            assertThat(context.getBean(Totemic.class).self()).isEqualTo(NodeId.of(2));
        }
    }

    private static SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(TotemicAutoConfiguration.class).properties("spring.main.banner-mode=off");
    }
}
