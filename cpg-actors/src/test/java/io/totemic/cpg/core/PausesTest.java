/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import static io.totemic.cpg.core.GroupsDriver.BOTH;
import static io.totemic.cpg.core.GroupsDriver.OTHER;
import static io.totemic.cpg.core.GroupsDriver.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.SendOptions;
import org.junit.jupiter.api.Test;

/** Groups that wait for a program that is behind. */
final class PausesTest {

    private static final int REMOTE = GroupMember.ofProcess(OTHER, 815, 0).number();

    private final GroupsDriver driver = new GroupsDriver();
    private final GroupMember sender = driver.join("g", 0);
    private final GroupMember program = driver.joinForParts("g", 4711);

    @Test
    void shouldHoldBackOnlyTheGroupOfARemoteMemberUntilItHasCaughtUp() {
        final GroupMember elsewhere = driver.join("h", 0);
        driver.joinOther(REMOTE, "g");
        driver.deliver(OTHER, CpgMessage.lag(REMOTE, Lag.GROUP));

        assertThat(isAccepted(sender)).isFalse();
        assertThat(isAccepted(elsewhere)).isTrue();
        driver.deliver(OTHER, CpgMessage.lag(REMOTE, Lag.NONE));

        assertThat(driver.received()).endsWith("1/1 flow control");
        assertThat(isAccepted(sender)).isTrue();
    }

    @Test
    void shouldEndAPauseWhenTheMemberLeavesOrItsNodeIsLost() {
        driver.joinOther(REMOTE, "g");
        driver.deliver(OTHER, CpgMessage.lag(REMOTE, Lag.GROUP));
        driver.deliver(OTHER, CpgMessage.leave(REMOTE, ChangeReason.PROCDOWN));
        assertThat(isAccepted(sender)).isTrue();

        driver.joinOther(REMOTE, "g");
        driver.deliver(OTHER, CpgMessage.lag(REMOTE, Lag.GROUP));
        driver.synchronise(new RingId(SELF, 8), NodeSet.of(SELF), QuorumVerdict.State.QUORATE);
        assertThat(isAccepted(sender)).isTrue();
    }

    @Test
    void shouldLetAMemberSendThatIsBehindItself() {
        driver.lag(program, Lag.GROUP);

        assertThat(isAccepted(sender)).isFalse();
        assertThat(isAccepted(program)).isTrue();
    }

    @Test
    void shouldHoldBackEvenThatMemberForAnotherWhoseNodeHasLittleRoom() {
        driver.joinOther(REMOTE, "g");
        driver.lag(program, Lag.WHOLE_GROUP);
        driver.deliver(OTHER, CpgMessage.lag(REMOTE, Lag.GROUP));
        assertThat(isAccepted(program)).isTrue();

        driver.deliver(OTHER, CpgMessage.lag(REMOTE, Lag.WHOLE_GROUP));

        assertThat(isAccepted(program)).isFalse();
    }

    @Test
    void shouldTellEachRingAgain() {
        driver.lag(program, Lag.GROUP);
        driver.synchronise(new RingId(SELF, 8), BOTH, QuorumVerdict.State.QUORATE);
        driver.synchronise(new RingId(SELF, 12), BOTH, QuorumVerdict.State.QUORATE);
        driver.lag(program, Lag.NONE);

        assertThat(driver.submitted)
                .extracting(bytes -> CpgMessage.decode(bytes).lag())
                .containsExactly(Lag.GROUP, Lag.GROUP, Lag.GROUP, Lag.NONE);
    }

    @Test
    void shouldThrottleTheRingWhileTheNodeHasNoRoomAndUntilTheMemberDies() {
        driver.lag(program, Lag.RING);
        driver.consumed(sender, 1);
        assertThat(driver.groups.counters().isRingThrottled()).isTrue();

        driver.die(program);

        assertThat(driver.groups.counters().isRingThrottled()).isFalse();
        assertThat(isAccepted(sender)).isTrue();
    }

    private boolean isAccepted(final GroupMember member) {
        return driver.answerOf(driver.send(member, SendOptions.AGREED, new byte[1]))
                .isAccepted();
    }
}
