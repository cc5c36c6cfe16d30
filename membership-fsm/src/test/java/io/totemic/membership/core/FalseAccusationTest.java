/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeSet;
import org.junit.jupiter.api.Test;

/** Node 5 wants to drop node 2. Whom node 1 gives up depends on which nodes answer its beacons well. */
final class FalseAccusationTest {

    @Test
    void shouldGiveUpNobodyIfTheAccuserAnswersBadly() {
        assertThat(failedWith(nodes(1, 2, 3, 4))).isEqualTo(NodeSet.EMPTY);
    }

    @Test
    void shouldBelieveAnAccuserThatAnswersWell() {
        assertThat(failedWith(nodes(1, 2, 3, 4, 5))).isEqualTo(nodes(2));
    }

    @Test
    void shouldBelieveAnyAccuserOfANodeThatAnswersBadly() {
        assertThat(failedWith(nodes(1, 3, 4))).isEqualTo(nodes(2));
    }

    @Test
    void shouldBelieveTheAccuserIfNoMajorityAnswersWell() {
        assertThat(failedWith(nodes(1, 2))).isEqualTo(nodes(2));
        assertThat(failedWith(NodeSet.EMPTY)).isEqualTo(nodes(2));
    }

    /** The others may still take the restarted node for a member, and would give up its healthy accuser. */
    @Test
    void shouldLetTheOthersHearAnAccusationBeforeARestartedNodeAnswersIt() {
        final FsmDriver restarted = new FsmDriver(2);
        restarted.start(0);

        assertThat(restarted.join(5, FsmDriver.CONFIGURED, nodes(2)))
                .noneMatch(MembershipEffect.SendJoin.class::isInstance);
        assertThat(restarted.after(restarted.fsm.nextDeadlineNs() - restarted.nowNs))
                .anyMatch(effect -> effect instanceof MembershipEffect.SendJoin sent
                        && sent.join().failedList().equals(nodes(5)));
    }

    private static NodeSet failedWith(final NodeSet witnesses) {
        final FsmDriver driver = new FsmDriver(1).inOperational(FsmDriver.CONFIGURED);
        driver.fsm.onWitnesses(witnesses);
        driver.join(5, FsmDriver.CONFIGURED, nodes(2));
        return driver.fsm.sets().failedList();
    }
}
