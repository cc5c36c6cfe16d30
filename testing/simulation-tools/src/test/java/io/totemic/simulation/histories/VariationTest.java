/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ClusterConfig;
import io.totemic.simulation.ClusterSettings;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Settings that are drawn from the seed. */
@Tag("virtual")
final class VariationTest {
    @Test
    void shouldDrawEverySetting() {
        final Set<String> traits = new TreeSet<>();
        for (long seed = 1; seed <= 100; seed++) {
            traits.addAll(Variation.drawn(HistoryKind.SHARED_MAP, seed, OptionalInt.empty())
                    .traits());
        }

        assertThat(traits)
                .contains("3 nodes", "4 nodes", "7 nodes", "silence 400", "silence 900")
                .contains(
                        "two passive links", "two active links", "a quorum device", "leased reads", "blocked replicas");
    }

    @Test
    void shouldConfigureTheClusterSo() {
        final Variation all = new Variation(4, 900, Variation.Links.TWO_ACTIVE, true, true, true);

        final ClusterConfig config = new ClusterSettings(all.nodes(), all.keys(), false).cluster();

        assertThat(config.totem().silenceMs()).isEqualTo(900);
        assertThat(config.quorum().device()).isPresent();
        assertThat(config.nodeList().nodes().toString()).contains("127.0.1.4");
        assertThat(ClusterFile.of("shop", 1, 1, 1).config(all).totem().silenceMs())
                .isEqualTo(900);
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "LARGE_.*")
    void shouldKeepTheGuaranteesOfEachKind(final HistoryKind kind) {
        Histories.drawn(kind, OptionalInt.empty()).run(1, 2, outcome -> {
            assertThat(outcome.violations())
                    .as("seed %d with %s", outcome.seed(), outcome.variation())
                    .isEmpty();
            return true;
        });
    }
}
