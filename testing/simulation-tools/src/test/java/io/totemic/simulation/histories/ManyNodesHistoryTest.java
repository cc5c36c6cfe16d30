/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.kit.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("virtual")
final class ManyNodesHistoryTest {
    private static List<String> violationsOn(final int nodes) {
        final List<String> violations = new ArrayList<>();
        new Histories(HistoryKind.MANY_NODES, nodes).run(1, 1, outcome -> violations.addAll(outcome.violations()));
        return violations;
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldGetOverCutsAndRestartsOnEightNodes() {
        assertThat(violationsOn(8)).isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldGetOverCutsAndRestartsOnThirtyTwoNodes() {
        assertThat(violationsOn(32)).isEmpty();
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNoticeAWatchedNodeThatIsCutOff() {
        Seeds.ofNodes(3).count(1).check(cluster -> {
            final DeliveryWatch watch = new DeliveryWatch(cluster);
            cluster.start().awaitOneRing().runFor(Duration.ofSeconds(1));
            watch.watch(cluster.all());
            watch.runFor(Duration.ofSeconds(1));
            assertThat(watch.takeGaps().delivery()).isLessThan(Duration.ofMillis(500));
            assertThat(watch.exclusion()).isEmpty();

            cluster.partition(nodes(1, 2), nodes(3));
            watch.runFor(Duration.ofSeconds(10));
            final DeliveryWatch.Gaps gaps = watch.takeGaps();
            assertThat(gaps.delivery()).isGreaterThan(Duration.ofSeconds(1));
            assertThat(gaps.quorum()).isGreaterThan(Duration.ofSeconds(5));
            assertThat(watch.exclusion()).isPresent();
        });
    }
}
