/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.kit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("virtual")
final class LockHistoryTest {

    @Test
    void shouldExcludeAndGoOnWhateverHappens() {
        final Map<String, Long> counts = new TreeMap<>();
        Seeds.ofNodes(5).count(3).check(cluster -> {
            final LockHistory history = new LockHistory(cluster, false);
            assertThat(history.run()).isEmpty();
            assertThat(history.counts().get("grants")).isGreaterThan(20);
            history.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
        });
        assertThat(List.of(
                        "faults: partitions",
                        "faults: restarts",
                        "faults: clock jumps",
                        "rings: into which a minority has merged"))
                .allSatisfy(what -> assertThat(counts.get(what)).as(what).isPositive());
    }

    /** The ring had needed a node that stalled, and banned it only two seconds after the last fault. */
    @Test
    void shouldAwaitANodeWhoseBanBeginsAfterTheFaults() {
        Histories.drawn(HistoryKind.LOCK_TABLE_PAUSED, OptionalInt.empty()).run(325102331261L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    @Test
    void shouldHaveTokensThatGrowWhateverPausesThereAre() {
        Seeds.ofNodes(5)
                .count(1)
                .check(cluster ->
                        assertThat(new LockHistory(cluster, true).run()).isEmpty());
    }
}
