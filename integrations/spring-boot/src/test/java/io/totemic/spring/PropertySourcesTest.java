/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.node.SettingNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Every property can come from the environment, and a wrong name is reported with the right one. */
final class PropertySourcesTest {
    private static StandardEnvironment environment(
            final Map<String, Object> variables, final Map<String, Object> file) {
        final StandardEnvironment environment = new StandardEnvironment();
        final String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        environment.getPropertySources().addLast(new MapPropertySource("file", file));
        return environment;
    }

    private static TotemicProperties bind(final Map<String, Object> variables, final Map<String, Object> file) {
        final StandardEnvironment environment = environment(variables, file);
        PropertyNames.check(environment, false);
        return Binder.get(environment).bindOrCreate("totemic", TotemicProperties.class);
    }

    /** Spring drops the dashes; people often write underscores for them. */
    private static UnaryOperator<String> spelling(final String dash) {
        return name -> name.replaceAll("[-_]", dash).replace('.', '_').toUpperCase(Locale.ROOT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "_"})
    void shouldTakeEachSettingFromTheEnvironment(final String dash) {
        final List<String> settings = new SettingNames(getClass().getClassLoader()).own();
        assertThat(settings).hasSizeGreaterThan(100);
        for (final String setting : settings) {
            final String property =
                    setting.startsWith(SettingNames.CLUSTER) ? setting : setting.replaceFirst("\\.", ".settings.");
            final Config config =
                    PropertyConfig.of(bind(Map.of(spelling(dash).apply(property), "7"), Map.of(property, "8")));
            assertThat(config.getAnyRef(setting)).as(property).isIn("7", List.of("7"));
            assertThat(config.getConfig("totemic").entrySet()).as(property).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "_"})
    void shouldTakeEachPlainPropertyFromTheEnvironment(final String dash) {
        final Map<String, Object> variables = new HashMap<>();
        PropertyNames.PLAIN.forEach(name -> variables.put(spelling(dash).apply(name), "1"));
        final Duration second = Duration.ofSeconds(1);
        final var jobs = new TotemicProperties.Jobs(true, 1, 1, second, second, second, second, second, second);
        assertThat(bind(variables, Map.of()))
                .isEqualTo(new TotemicProperties(
                        true,
                        true,
                        "1",
                        List.of("1"),
                        "1",
                        1,
                        new TotemicProperties.Dns("1", 1),
                        "1",
                        "1",
                        true,
                        1,
                        "1",
                        new TotemicProperties.Http("1", "1", "1", true),
                        Map.of(),
                        Map.of(),
                        new TotemicProperties.Https("1", "1", "1"),
                        List.of("1"),
                        "1",
                        "1",
                        "1",
                        Duration.ofSeconds(1),
                        "1",
                        Duration.ofSeconds(1),
                        jobs,
                        Map.of(),
                        jobs,
                        "1",
                        "1",
                        "1"));
    }

    @Test
    void shouldTakeListsFromTheEnvironmentAndIgnoreKubernetes() {
        final Config config = PropertyConfig.of(bind(
                Map.of(
                        "TOTEMIC_CLUSTER_NODELIST_NODE_0_NODEID", "7",
                        "TOTEMIC_CLUSTER_NODELIST_NODE_0_RING0_ADDR", "a",
                        "TOTEMIC_CLUSTER_NODELIST_NODE_1_RING0ADDR", "b",
                        "TOTEMIC_SETTINGS_MANAGEMENT_HOSTS", "c, d",
                        "TOTEMIC_CLUSTER_SERVICE_HOST", "10.0.0.1",
                        "TOTEMIC_CLUSTER_PORT_5405_UDP_ADDR", "10.0.0.1",
                        "TOTEMIC_PORT", "udp://10.0.0.1:5405"),
                Map.of("totemic.settings.management.hosts[0]", "e")));
        assertThat(config.getObject("totemic").unwrapped())
                .isEqualTo(Map.of(
                        "cluster",
                                Map.of(
                                        "nodelist",
                                        Map.of(
                                                "node",
                                                List.of(
                                                        Map.of("nodeid", "7", "ring0_addr", "a"),
                                                        Map.of("ring0_addr", "b")))),
                        "management", Map.of("hosts", List.of("c", "d"))));
    }

    @Test
    void shouldPassOnAnUnknownPortSoThatTheNodeReportsIt() {
        final Config config = PropertyConfig.of(bind(
                Map.of("TOTEMIC_CLUSTER_PORT", "tcp://10.0.0.1:80"), Map.of("totemic.cluster.totem.port", "5406")));

        assertThat(config.getConfig("totemic.cluster").root().unwrapped())
                .isEqualTo(Map.of("totem", Map.of("port", "5406")));
    }

    @Test
    void shouldHideSystemPropertiesThatSpringHasReadFromTheNode() {
        System.setProperty("totemic.peers", "a,b");
        ConfigFactory.invalidateCaches();
        try {
            final Config ofNode = PropertyConfig.ofApplication().withFallback(ConfigFactory.defaultReference());

            assertThat(ofNode.getIsNull("totemic.peers")).isTrue();
        } finally {
            System.clearProperty("totemic.peers");
            ConfigFactory.invalidateCaches();
        }
    }

    @Test
    void shouldTakeAKeyInBrackets() {
        final Config config = PropertyConfig.of(bind(Map.of(), Map.of("totemic.cluster[totem.cluster_name]", "a")));
        assertThat(config.getString("totemic.cluster.totem.cluster_name")).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({
        "totemic.silence, totemic.cluster.totemic.silence",
        "totemic.pears, totemic.peers",
        "totemic.state-dir, totemic.cluster.system.state_dir",
        "totemic.replicas.hand-over, totemic.settings.replicas.hand-over",
        "totemic.settings.replica.hand-over, totemic.settings.replicas.hand-over",
        "totemic.http.adress, totemic.http.address"
    })
    void shouldNameTheRightSpelling(final String wrong, final String right) {
        assertThatThrownBy(() -> PropertyConfig.of(bind(Map.of(), Map.of(wrong, "1"))))
                .hasMessage(wrong + " is not a property of Totemic. Did you mean " + right + "?");
    }
}
