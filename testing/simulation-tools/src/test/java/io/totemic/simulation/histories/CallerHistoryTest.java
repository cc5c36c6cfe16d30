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
import org.junit.jupiter.api.Test;

@Tag("slow")
final class CallerHistoryTest {
    @Test
    void shouldStayRightUnderCarelessCallers() {
        final Map<String, Long> counts = new TreeMap<>();
        Seeds.ofNodes(3).count(5).check(cluster -> {
            final CallerHistory history = new CallerHistory(cluster);
            assertThat(history.run()).isEmpty();
            counts.putAll(history.counts());
        });
        assertThat(counts).containsKeys("grants", "downgrades", "writes", "calls given up", "blocks", "tables closed");
    }
}
