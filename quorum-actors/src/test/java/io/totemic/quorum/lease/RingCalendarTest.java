/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RingCalendarTest {
    private static final NodeSet ALONE = NodeSet.of(NodeId.of(3));
    private static final NodeSet PAIR = ALONE.plus(NodeId.of(1));

    private long nowMs = 1_000_000;
    private final RingCalendar calendar = new RingCalendar(() -> nowMs);

    /** A second later, a ring of two of the three nodes or of one has this verdict. Returns the least sequence. */
    private long decide(final long seq, final NodeSet members, final int expectedVotes, final String verdict) {
        nowMs += 1_000;
        final QuorumVerdict.State state =
                verdict.equals("no quorum") ? QuorumVerdict.State.NOT_QUORATE : QuorumVerdict.State.QUORATE;
        calendar.onVerdict(
                new RingId(members.lowest(), seq),
                members,
                new QuorumVerdict(state, expectedVotes, members.size(), 1),
                members.size() > 1,
                verdict.equals("primary"));
        return calendar.leastSeq();
    }

    @Test
    void shouldAcceptAnyRingThatHasAMajority() {
        decide(8, ALONE, 3, "no quorum");

        assertThat(decide(12, PAIR, 3, "primary")).isZero();
    }

    @Test
    void shouldDemandTheTimeAtWhichNodesWereGivenUpAndThenAcceptTheNextRing() {
        decide(8, ALONE, 3, "no quorum");

        final long demanded = decide(8, ALONE, 1, "primary");

        assertThat(demanded).isEqualTo(nowMs);
        assertThat(decide(demanded + 4, ALONE, 1, "primary")).isEqualTo(demanded);
    }

    @Test
    void shouldLeaveTheSequencesOfCorosyncOnceTheRosterHasChanged() {
        nowMs = 2 * RingCalendar.FIRST_SEQUENCE_BY_CLOCK;
        final long changedMs = nowMs;
        calendar.onRosterNumber(new RingId(NodeId.of(3), 8), 1);
        calendar.onRosterNumber(new RingId(NodeId.of(3), nowMs - 1_000), 2);
        assertThat(calendar.leastSeq()).isZero();

        calendar.onRosterNumber(new RingId(NodeId.of(3), 8), 2);
        nowMs += 1_000;
        calendar.onRosterNumber(new RingId(NodeId.of(3), 12), 2);

        assertThat(calendar.leastSeq()).isEqualTo(changedMs);
    }

    @Test
    void shouldDemandALaterRingWhenAQuorateRingBecomesPrimary() {
        final long first = decide(8, ALONE, 2, "quorate");
        decide(first + 4, ALONE, 2, "quorate");

        assertThat(decide(first + 4, ALONE, 2, "primary")).isEqualTo(nowMs);
    }

    @Test
    void shouldNotAskForRingAfterRingBecauseADeviceVotesLate() {
        final long demanded = decide(8, ALONE, 3, "primary");

        decide(demanded + 4, ALONE, 3, "no quorum");

        assertThat(decide(demanded + 4, ALONE, 3, "primary")).isEqualTo(demanded);
    }

    @Test
    void shouldDemandALaterRingWhenADeviceReturnsToARingThatItHadLeft() {
        final long first = decide(8, ALONE, 3, "primary");
        decide(first + 4, ALONE, 3, "primary");

        decide(first + 4, ALONE, 3, "no quorum");

        assertThat(decide(first + 4, ALONE, 3, "primary")).isEqualTo(nowMs);
    }

    @Test
    void shouldHoldBackARequestUntilTheRosterHasChanged() {
        final AtomicInteger sent = new AtomicInteger();
        calendar.onRoster(true);
        calendar.request(sent::incrementAndGet);
        assertThat(sent).hasValue(0);

        calendar.onRoster(false);
        calendar.request(sent::incrementAndGet);
        calendar.onRoster(false);

        assertThat(sent).hasValue(2);
    }
}
