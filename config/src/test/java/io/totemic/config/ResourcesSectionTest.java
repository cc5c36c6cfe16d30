/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.config.ResourcesConfig.Limit;
import io.totemic.config.ResourcesConfig.Recovery;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResourcesSectionTest {
    /** A valid file with these lines, separated by semicolons, in section resources. */
    private static String file(final String lines) {
        return ("totem {;version: 2;secauth: off;};nodelist {;node {;nodeid: 1;ring0_addr: 127.0.0.1;};};resources {;"
                        + lines + ";}")
                .replace(';', '\n');
    }

    @Test
    void shouldReadDeviceAndLimits() {
        final String text = file("watchdog_device: /dev/watchdog0;watchdog_timeout: 15;system {;"
                + "memory_used {;max: 90;recovery: reboot;};load_15min {;max: 7.5;poll_period: 800;};}");

        assertThat(ClusterConfig.fromText(text).notices())
                .noneMatch(each -> each.key().startsWith("resources"));
        assertThat(ResourcesConfig.of(text))
                .isEqualTo(new ResourcesConfig(
                        Optional.of("/dev/watchdog0"),
                        15,
                        List.of(
                                new Limit(Gauge.MEMORY_USED, 90, 3_000, Recovery.REBOOT),
                                new Limit(Gauge.LOAD, 7.5, 800, Recovery.NONE))));
    }

    @ParameterizedTest
    @CsvSource({"watchdog_device: off", "watchdog_device:", "watchdog_timeout: 10"})
    void shouldBeOffWithoutDeviceAndLimit(final String line) {
        assertThat(ResourcesConfig.of(file(line)).isOn()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            watchdog_timeout: 6000 | is 6000, but must be 2..120; 6 is used instead
            system {;load_15min {;max: 4;poll_period: 3;};} | 3000 is used instead
            system {;load_15min {;max: 4,5;};} | must be a number
            system {;load_15min {;recovery: reboot;};} | must be a number
            system {;load_15min {;max: 4;recovery: restart;};} | so a failure is only logged
            system {;load_15min {;max: 4;recovery: watchdog;};} | needs resources.watchdog_device
            """)
    void shouldWarnOfASettingThatCannotDoWhatItSays(final String lines, final String warning) {
        assertThat(ClusterConfig.fromText(file(lines)).notices())
                .anyMatch(each -> each.toString().contains(warning));
    }
}
