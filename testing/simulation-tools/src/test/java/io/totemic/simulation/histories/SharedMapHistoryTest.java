/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulationFailure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("virtual")
final class SharedMapHistoryTest {

    @Test
    void shouldBeWhatItsClientsAreToldUnderFaults() {
        final Map<String, Long> counts = new TreeMap<>();
        Seeds.ofNodes(5).count(4).check(cluster -> {
            final SharedMapHistory history = new SharedMapHistory(cluster, false);
            assertThat(history.run()).isEmpty();
            assertThat(history.counts().get("operations")).isGreaterThan(200L);
            assertThat(history.counts().get("entries with a lifetime")).isGreaterThan(20L);
            history.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
        });
        assertThat(List.of(
                        "faults: partitions",
                        "faults: restarts",
                        "faults: clock jumps",
                        "functions that lost twice",
                        "rings: into which a minority has merged"))
                .allSatisfy(what -> assertThat(counts.get(what)).as(what).isPositive());
    }

    @Test
    void shouldFindReadsThatAreNotOrdered() {
        assertThatThrownBy(() -> Seeds.ofNodes(5).count(20).check(cluster -> {
                    final SharedMapHistory history = new SharedMapHistory(cluster, true);
                    assertThat(history.run()).isEmpty();
                }))
                .isInstanceOf(SimulationFailure.class)
                .hasMessageContaining("not linearizable");
    }
}
