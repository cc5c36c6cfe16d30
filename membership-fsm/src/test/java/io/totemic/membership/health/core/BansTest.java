/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A first ban of 10 s, which begins at 0 s. */
class BansTest {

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
        final Bans bans = new Bans();
        final NodeId node = NodeId.of(3);
        bans.ban(new SickNode(node, Symptom.DATA_LOST), HealthTimers.of(SECOND_NS, 2 * SECOND_NS, 0), 0);

        bans.prolong(lengthS * SECOND_NS, beginS * SECOND_NS);

        assertThat(bans.inForce(endS * SECOND_NS - 1)).containsOnlyKeys(node);
        assertThat(bans.inForce(endS * SECOND_NS)).isEmpty();
    }
}
