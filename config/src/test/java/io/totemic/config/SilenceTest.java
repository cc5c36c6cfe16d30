/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code totemic.silence}. */
final class SilenceTest {

    private static ClusterConfig config(final int nodes, final int silenceMs) {
        return config(nodes, "silence: " + silenceMs, "");
    }

    private static ClusterConfig config(final int nodes, final String totemic, final String totem) {
        return ClusterConfig.fromText(
                "totemic {\n" + totemic + "\n}\ntotem {\nversion: 2\ncluster_name: a\n" + totem + "\n}\n"
                        + "quorum {\nprovider: corosync_votequorum\n}\nnodelist {\n"
                        + IntStream.rangeClosed(1, nodes)
                                .mapToObj(id -> "node {\nnodeid: %d\nring0_addr: 127.0.0.%d\n}\n".formatted(id, id))
                                .collect(Collectors.joining())
                        + "}\n");
    }

    @Test
    void shouldBeOffUnlessItIsSet() {
        assertThat(TotemConfig.defaults(3).silenceMs()).isZero();
        assertThat(config(3, 900).totem().silenceMs()).isEqualTo(900);
    }

    @ParameterizedTest
    @CsvSource({
        "3, '', '', 900",
        "2, '', '', 0",
        "3, silence: 0, '', 0",
        "3, silence: 2000, '', 2000",
        "3, exclude_sick: no, '', 0",
        "3, '', token: 10000, 0"
    })
    void shouldBeOnForAKeeperThatChoosesNoOtherTiming(
            final int nodes, final String totemic, final String totem, final int expected) {
        final ClusterConfig config = config(nodes, "keep: yes\n" + totemic, totem);

        assertThat(config.totem().silenceMs()).isEqualTo(expected);
        assertThat(config.notices()).isEmpty();
    }

    @Test
    void shouldRefuseSeconds() {
        assertThatThrownBy(() -> config(3, 1))
                .hasMessageContainingAll("corosync.conf:2", "totemic.silence", "at least 200 ms");
    }

    @ParameterizedTest
    @CsvSource({"2, 900, three nodes", "3, 4000, 3650 ms"})
    void shouldSayWhyItHasNoEffect(final int nodes, final int silenceMs, final String reason) {
        final ClusterConfig config = config(nodes, silenceMs);

        assertThat(config.totem().silenceMs()).isZero();
        assertThat(config.notices()).asString().contains("totemic.silence", reason);
    }
}
