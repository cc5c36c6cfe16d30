/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.core.MembershipSettings;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConsensusChangeTest {

    private final ConsensusChange change = new ConsensusChange(settings(1_200));

    private static MembershipSettings settings(final long consensusNs) {
        return new MembershipSettings(
                new NodeId(1),
                NodeSet.of(new NodeId(1)),
                consensusNs * 5 / 6,
                100,
                50,
                0,
                consensusNs,
                200,
                Level.CURRENT,
                true,
                Release.UNKNOWN);
    }

    @Test
    void shouldWaitLongerAtOnce() {
        assertThat(change.onWanted(settings(3_600))).isEqualTo(settings(3_600));
        assertThat(change.onTold(3_600)).isZero();
    }

    @Test
    void shouldWaitAsLongAsBeforeUntilLongerLeasesHaveEnded() {
        assertThat(change.onWanted(settings(600))).isEqualTo(settings(600).withConsensus(1_200));
        assertThat(change.onTold(600)).isEqualTo(Duration.ofNanos(1_200));
        assertThat(change.onDue()).isEqualTo(settings(600));
    }

    @Test
    void shouldIgnoreWhatWasToldOfATimeoutThatIsNoLongerWanted() {
        change.onWanted(settings(600));
        change.onWanted(settings(900));

        assertThat(change.onTold(600)).isZero();
        assertThat(change.onTold(900)).isEqualTo(Duration.ofNanos(1_200));
    }
}
