/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static io.totemic.membership.core.FsmDriver.ring;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.Release;
import io.totemic.protocol.StateName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a reload of the configuration changes in a node that runs. */
class ReloadedSettingsTest {

    private final FsmDriver driver = new FsmDriver(1);

    static MembershipSettings settings(final NodeSet configured, final long consensusNs) {
        return new MembershipSettings(
                node(1),
                configured,
                FsmDriver.TOKEN_NS,
                FsmDriver.RETRANSMIT_NS,
                FsmDriver.JOIN_NS,
                0,
                consensusNs,
                FsmDriver.MERGE_NS,
                Level.CURRENT,
                true,
                Release.UNKNOWN);
    }

    private List<MembershipEffect> reload(final NodeSet configured) {
        return driver.settings(settings(configured, FsmDriver.CONSENSUS_NS));
    }

    @Test
    void shouldKeepTheRingWhenNodesOutsideItComeAndGo() {
        driver.inOperational(nodes(1, 2, 3));

        assertThat(reload(nodes(1, 2, 3, 4))).isEmpty();
        assertThat(reload(nodes(1, 2, 3, 9))).isEmpty();

        assertThat(driver.fsm.peers()).extracting(PeerStatus::node).containsExactly(node(2), node(3), node(9));
        assertThat(driver.mergeDetect(4, ring(4, 100)))
                .as("node 4 is a stranger now")
                .isEmpty();
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.OPERATIONAL);
        driver.insisting(() -> driver.mergeDetect(9, ring(9, 100)));
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);
    }

    /** It may still hold a quorum lease. */
    @Test
    void shouldWaitForAMemberThatWasRemovedAsIfItHadFailed() {
        driver.inOperational(nodes(1, 2, 3));

        assertThat(reload(nodes(1, 2))).isEmpty();
        driver.tokenLost(driver.fsm.ringId());
        driver.join(2, nodes(1, 2, 3), none());
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);

        driver.after(FsmDriver.CONSENSUS_NS);
        assertThat(driver.fsm.sets().candidates()).isEqualTo(nodes(1, 2));
        driver.join(2, nodes(1, 2, 3), nodes(3));
        driver.ringSeqPersisted();
        driver.sealReport(driver.fsm.ringId(), 0, 0, 0);
        driver.commitToken(driver.firstRotationEnd());
        driver.firstToken(driver.fsm.ringId());
        driver.recoveryComplete(driver.fsm.ringId());
        assertThat(driver.fsm.installedMembers()).isEqualTo(nodes(1, 2));
        assertThat(driver.fsm.peers()).extracting(PeerStatus::node).containsExactly(node(2));
    }

    @Test
    void shouldWaitAsLongAsTheNewSettingsSay() {
        driver.start(0);
        driver.settings(settings(FsmDriver.CONFIGURED, 10 * FsmDriver.CONSENSUS_NS));
        driver.join(2, nodes(1, 2), none());

        driver.after(9 * FsmDriver.CONSENSUS_NS);
        driver.join(3, nodes(1, 2, 3), none());
        driver.after(2 * FsmDriver.CONSENSUS_NS);

        assertThat(driver.fsm.sets().failedList()).isEmpty();
    }
}
