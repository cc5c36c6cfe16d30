/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A first ban of 10 s, which begins at 0 s. */
class BackOffTest {

    private static final long SECOND_NS = 1_000_000_000L;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                    | stall begins | stall lasts | ban ends
            a stall is added          | 2            | 3           | 13
            a ban at most doubles     | 2            | 30          | 20
            an ended ban stays ended  | 10           | 3           | 10
            """)
    void shouldProlongABanWhileTheRingStandsStill(
            final String name, final long beginS, final long lengthS, final long endS) {
        final BackOff bans = new BackOff();
        final Set<Symptom> causes = Set.of(Symptom.DATA_LOST);
        final NodeId node = NodeId.of(3);
        bans.begin(new SickNode(node, Symptom.DATA_LOST), 10 * SECOND_NS, BackOff.LONGEST_NS, 0);

        bans.prolong(causes, lengthS * SECOND_NS, beginS * SECOND_NS);

        assertThat(bans.inForce(causes, endS * SECOND_NS - 1)).containsOnlyKeys(node);
        assertThat(bans.inForce(causes, endS * SECOND_NS)).isEmpty();
    }

    @Test
    void shouldDoubleTheWaitOfANodeWhateverItsCauseAndForgiveAtLast() {
        final BackOff backOff = new BackOff();
        final SickNode lost = new SickNode(NodeId.of(3), Symptom.SILENT);
        final SickNode stalling = new SickNode(NodeId.of(3), Symptom.STALLS);

        assertThat(backOff.begin(lost, 6, 60, 0)).isEqualTo(6);
        assertThat(backOff.begin(stalling, 10, 160, 10)).isEqualTo(12);
        assertThat(backOff.begin(lost, 6, 20, 30)).isEqualTo(20);
        assertThat(backOff.begin(lost, 6, 60, 51 + BackOff.LONGEST_NS)).isEqualTo(6);
    }
}
