/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.kit.Seeds;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
@Tag("virtual")
final class DurableHistoryTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void shouldLoseNothingThatAClientHasSeen(final int nodes) {
        final Map<String, Long> counts = new TreeMap<>();
        Seeds.ofNodes(nodes).count(5).check(cluster -> {
            final DurableHistory history = new DurableHistory(cluster);
            assertThat(history.run()).isEmpty();
            history.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
        });

        assertThat(counts.get("operations")).isGreaterThan(300);
        assertThat(counts.get("blackouts")).isGreaterThan(10);
    }
}
