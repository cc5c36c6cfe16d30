/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static io.totemic.quorum.core.Clusters.node;
import static io.totemic.quorum.core.Clusters.range;
import static io.totemic.quorum.core.Clusters.settings;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.TieBreaker;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Changes of the roster while the disk of a member stores nothing. */
final class PledgesTest {
    private static final TallyModes TWO_NODE = new TallyModes(true, true, false, TieBreaker.NONE, false, false);

    private static SickNode sick(final int number) {
        return new SickNode(node(number), Symptom.ROSTER_NOT_STORED);
    }

    /** Five nodes of which four run, and then remove the fifth, while the disk of node 4 hangs. */
    private static IdealCluster shrinking() {
        final IdealCluster cluster = Clusters.of(5, TallyModes.PLAIN);
        cluster.start(range(1, 4));
        cluster.hangDisk(node(4));
        for (int node = 1; node <= 4; node++) {
            cluster.reload(settings(node, TallyModes.PLAIN, 1, 1, 1, 1));
        }
        return cluster;
    }

    @Test
    void shouldAgreeWithoutTheNodeAtTheDeadlineAndNameItUntilItHasStoredTheChange() {
        final IdealCluster cluster = shrinking();
        cluster.advance(IdealCluster.STORAGE_PATIENCE_NS - 1);
        assertThat(cluster.status(node(1)).roster().number()).isEqualTo(1);
        assertThat(cluster.status(node(1)).sickNodes()).isEmpty();

        cluster.advance(1);
        for (final NodeId member : range(1, 4)) {
            assertThat(cluster.status(member).roster().number()).isEqualTo(2);
            assertThat(cluster.status(member).sickNodes()).containsExactly(sick(4));
        }

        cluster.repairDisk(node(4));
        assertThat(cluster.status(node(1)).sickNodes()).isEmpty();
        assertThat(cluster.status(node(1)).notices()).isEmpty();
    }

    @Test
    void shouldWaitForANodeWhosePromiseIsNeededAndThenFailOver() {
        final IdealCluster cluster = Clusters.of(3, TallyModes.PLAIN);
        cluster.start(range(1, 2));
        cluster.hangDisk(node(2));
        cluster.reload(settings(1, TWO_NODE, 1, 1));
        cluster.reload(settings(2, TWO_NODE, 1, 1));

        cluster.advance(10 * IdealCluster.STORAGE_PATIENCE_NS);
        for (final NodeId member : range(1, 2)) {
            assertThat(cluster.status(member).sickNodes()).containsExactly(sick(2));
            assertThat(cluster.status(member).notices())
                    .singleElement()
                    .asString()
                    .contains("not in force", "node 2");
        }

        assertThat(cluster.whatIf(node(1), List.of(range(1, 1))))
                .noneMatch(forecast -> forecast.atOnce().verdict().isQuorate());

        cluster.repairDisk(node(2));
        assertThat(cluster.status(node(1)).notices()).isEmpty();
        cluster.crash(node(2));
        assertThat(cluster.verdict(node(1)).isQuorate()).isTrue();
    }
}
