/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.Spelling;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IgnoredSettingsTest {
    private static final ClassLoader LOADER = IgnoredSettingsTest.class.getClassLoader();

    private static List<String> findings(final String settings) {
        return IgnoredSettings.in(
                ConfigFactory.parseString(settings)
                        .withFallback(ConfigFactory.parseResources(LOADER, "reference.conf"))
                        .resolve(),
                LOADER);
    }

    @ParameterizedTest
    @CsvSource({
        "totemic.silence, totemic.cluster.totemic.silence",
        "totemic.cluster.silence, totemic.cluster.totemic.silence",
        "totemic.cluster.totem.silence, totemic.cluster.totemic.silence",
        "totemic.timeouts, totemic.cluster.totemic.timeouts",
        "totemic.totem.token, totemic.cluster.totem.token",
        "totemic.cluster.totem.tokn, totemic.cluster.totem.token",
        "totemic.cluster.totem.cluster-name, totemic.cluster.totem.cluster_name",
        "totemic.key-file, totemic.cluster.totem.keyfile",
        "totemic.nodeId, totemic.node-id",
        "totemic.lastwill, totemic.last-will",
        "totemic.replica.hand-over, totemic.replicas.hand-over",
        "totemic.hand-over, totemic.replicas.hand-over",
        "totemic.groups.stal, totemic.groups.stall",
        "totemic.dns.name, totemic.discovery.dns.name"
    })
    void shouldNameTheRightSpelling(final String wrong, final String right) {
        assertThat(findings(wrong + " = secret"))
                .singleElement()
                .asString()
                .startsWith(wrong + " (String: 1) is not a setting")
                .endsWith("Did you mean " + right + "?")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "totemic.banana = 1",
                "totemic.banana = []",
                "totemic.capabilities = none",
                "totemic { corosync-conf = a, cluster.totem.token = 900 }"
            })
    void shouldReportWhatHasNoEffect(final String settings) {
        assertThat(findings(settings)).singleElement().asString().contains("has no effect");
    }

    @Test
    void shouldReportASystemPropertyUnlessItIsReadAsOne() {
        final List<String> names = List.of("totemic.silence", "totemic.home");
        final List<String> added = names.stream()
                .filter(name -> System.getProperties().putIfAbsent(name, "9") == null)
                .toList();
        ConfigFactory.invalidateCaches();
        try {
            assertThat(IgnoredSettings.in(ConfigFactory.load(), LOADER))
                    .anyMatch(finding -> finding.startsWith("totemic.silence (system properties) is not a setting"))
                    .noneMatch(finding -> finding.startsWith("totemic.home"));
        } finally {
            added.forEach(System::clearProperty);
            ConfigFactory.invalidateCaches();
        }
    }

    @Test
    void shouldLookIntoLists() {
        assertThat(findings("totemic.cluster.nodelist.node = [{nodeid = 1}, {ring0-addr = a}]"))
                .singleElement()
                .asString()
                .endsWith("totemic.cluster.nodelist.node.ring0_addr?");
    }

    @Test
    void shouldAcceptAllThatHasAnEffect() {
        assertThat(findings("""
                totemic {
                  cluster { totemic.silence = 900, nodelist.node = [{nodeid = 1, ring0_addr = a, ring7_addr = b}] }
                  callback-dispatcher { throughput = 1, fork-join-executor.parallelism-factor = 2 }
                  replicas.new-life = WHEN_COMPLETE
                }
                """)).isEmpty();
        assertThat(findings("totemic.corosync-conf = a")).isEmpty();
    }

    /** Spring's environment could not tell two such settings apart. */
    @Test
    void shouldHaveNoNamesThatDifferOnlyInPunctuation() {
        assertThat(new SettingNames(LOADER).own().stream().map(Spelling::lettersOf))
                .doesNotHaveDuplicates();
    }
}
