/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.CONSENSUS_NS;
import static io.totemic.membership.core.FsmDriver.MERGE_NS;
import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static io.totemic.membership.core.FsmDriver.ring;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.health.core.Absence;
import io.totemic.membership.health.core.Exclusions;
import io.totemic.protocol.Level;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.MergeDetect;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Which nodes are quarantined, and with which ring a node may merge. The node under test is 1, on a ring with node 2.
 */
class ConnectivityTest {

    private static final NodeSet OURS = nodes(1, 2);
    private static final RingId OUR_RING = ring(1, 8);

    private final Exclusions exclusions = new Exclusions(node(1));
    private final Connectivity connectivity =
            new Connectivity(FsmDriver.settings(node(1), 0), exclusions, new PeerLevels(Level.CURRENT));
    private long nowNs = 1_000_000_000L;

    @Test
    void shouldQuarantineAHeardNodeThatIsNoMember() {
        connectivity.gatherBegins(nowNs);
        connectivity.heard(node(3), nowNs);
        install(OURS, OURS, nodes(1, 2, 3, 4), none());

        assertThat(connectivity.isQuarantined(node(3), nowNs)).isTrue();
        assertThat(connectivity.isQuarantined(node(4), nowNs))
                .as("what 4 says is news")
                .isFalse();
    }

    @Test
    void shouldNotQuarantineANodeThatWasHeardOnlyBefore() {
        connectivity.heard(node(3), nowNs);
        nowNs += 1;
        connectivity.gatherBegins(nowNs);
        install(OURS, nodes(1, 2, 3), nodes(1, 2, 3), none());

        assertThat(connectivity.isQuarantined(node(3), nowNs)).isFalse();
    }

    @Test
    void shouldNotQuarantineANodeThatAnnouncedItsLeave() {
        connectivity.gatherBegins(nowNs);
        connectivity.heard(node(3), nowNs);
        install(OURS, nodes(1, 2, 3), nodes(1, 2, 3), nodes(3));

        assertThat(connectivity.isQuarantined(node(3), nowNs)).isFalse();
    }

    @Test
    void shouldForgetTheQuarantineOfANodeThatIsRemovedFromTheNodelist() {
        connectivity.gatherBegins(nowNs);
        connectivity.heard(node(3), nowNs);
        install(OURS, OURS, nodes(1, 2, 3), none());
        assertThat(connectivity.isQuarantined(node(3), nowNs)).isTrue();

        connectivity.configure(ReloadedSettingsTest.settings(OURS, FsmDriver.CONSENSUS_NS));
        assertThat(connectivity.status()).extracting(PeerStatus::node).containsExactly(node(2));
        connectivity.configure(FsmDriver.settings(node(1), 0));

        assertThat(connectivity.isQuarantined(node(3), nowNs)).isFalse();
    }

    @Test
    void shouldWantARingThatIsFullyConnectedWithOurs() {
        tell(2, OUR_RING, OURS, nodes(1, 3, 4), null);
        tell(3, ring(3, 4), nodes(3, 4), nodes(1, 2, 4), null);
        tell(4, ring(3, 4), nodes(3, 4), nodes(1, 2, 3), null);

        assertThat(connectivity.hearing(OUR_RING, OURS, nowNs).wanted()).isEqualTo(ring(3, 4));
    }

    @Test
    void shouldNotWantARingAMemberOfWhichDoesNotHearOneOfOurs() {
        tell(2, OUR_RING, OURS, nodes(1, 3, 4), null);
        tell(3, ring(3, 4), nodes(3, 4), nodes(1, 2, 4), null);
        tell(4, ring(3, 4), nodes(3, 4), nodes(1, 3), null);

        assertThat(connectivity.hearing(OUR_RING, OURS, nowNs).wanted()).isNull();
    }

    @Test
    void shouldNotWantARingThatAMemberOfOursDoesNotHear() {
        tell(2, OUR_RING, OURS, nodes(1, 3), null);
        tell(3, ring(3, 4), nodes(3, 4), nodes(1, 2, 4), null);
        tell(4, ring(3, 4), nodes(3, 4), nodes(1, 2, 3), null);

        assertThat(connectivity.hearing(OUR_RING, OURS, nowNs).wanted()).isNull();
    }

    @Test
    void shouldWantTheLargestRingAndOfEqualOnesTheLowest() {
        tell(2, OUR_RING, OURS, nodes(1, 3, 4, 5), null);
        tell(3, ring(3, 4), nodes(3), nodes(1, 2, 4, 5), null);
        tell(4, ring(4, 4), nodes(4), nodes(1, 2, 3, 5), null);
        assertThat(connectivity.hearing(OUR_RING, OURS, nowNs).wanted()).isEqualTo(ring(3, 4));

        tell(4, ring(4, 8), nodes(4, 5), nodes(1, 2, 3, 5), null);
        tell(5, ring(4, 8), nodes(4, 5), nodes(1, 2, 3, 4), null);
        assertThat(connectivity.hearing(OUR_RING, OURS, nowNs).wanted()).isEqualTo(ring(4, 8));
    }

    @Test
    void shouldMergeOnlyWhenAllOfBothRingsWantIt() {
        tell(2, OUR_RING, OURS, nodes(1, 3), ring(3, 4));
        tell(3, ring(3, 4), nodes(3), nodes(1, 2), null);
        connectivity.hearing(OUR_RING, OURS, nowNs);
        assertThat(connectivity.agreedPartner(OUR_RING, OURS, nowNs)).isNull();

        tell(3, ring(3, 4), nodes(3), nodes(1, 2), OUR_RING);
        assertThat(connectivity.agreedPartner(OUR_RING, OURS, nowNs).members()).isEqualTo(nodes(3));
    }

    @Test
    void shouldForgetWhatWasToldLongAgo() {
        tell(2, OUR_RING, OURS, nodes(1, 3), null);
        tell(3, ring(3, 4), nodes(3), nodes(1, 2), null);
        nowNs += 6 * MERGE_NS;

        assertThat(connectivity.hearing(OUR_RING, OURS, nowNs).wanted()).isNull();
    }

    /**
     * If a ring were broken up for a caller that one member does not hear, the next ring would have to wait for that
     * member.
     */
    @Test
    void shouldCallItTooSoonUntilAllMembersHearWhoCalls() {
        connectivity.heard(node(3), nowNs);
        assertThat(connectivity.isTooSoon(node(3), OURS, nowNs)).isTrue();
        assertThat(connectivity.isNewToOthers(node(3), nowNs)).isTrue();
        connectivity.hearing(OUR_RING, OURS, nowNs);
        assertThat(connectivity.isNewToOthers(node(3), nowNs)).isFalse();

        tell(2, OUR_RING, OURS, nodes(1), null);
        assertThat(connectivity.callerHeardByAll(OURS, nowNs)).isNull();
        tell(2, OUR_RING, OURS, nodes(1, 3), null);

        assertThat(connectivity.callerHeardByAll(OURS, nowNs)).isEqualTo(node(3));
        assertThat(connectivity.isTooSoon(node(3), OURS, nowNs)).isFalse();
    }

    @Test
    void shouldWaitForItsCompanionsToBeHeardToo() {
        tell(3, ring(3, 4), nodes(3, 4), nodes(1, 2, 4), null);
        tell(2, OUR_RING, OURS, nodes(1, 3), null);
        assertThat(connectivity.isTooSoon(node(3), OURS, nowNs)).isTrue();

        connectivity.heard(node(4), nowNs);
        tell(2, OUR_RING, OURS, nodes(1, 3, 4), null);
        assertThat(connectivity.isTooSoon(node(3), OURS, nowNs)).isFalse();
    }

    @Test
    void shouldNotLetAnybodyCallInVainForLong() {
        for (int i = 0; i < 8; i++) {
            assertThat(connectivity.isTooSoon(node(3), OURS, nowNs)).isTrue();
            nowNs += MERGE_NS;
        }
        assertThat(connectivity.isTooSoon(node(3), OURS, nowNs)).isFalse();
    }

    @Test
    void shouldNotLetAnybodyWaitWhoIsNeeded() {
        for (int i = 0; i <= Absence.FREE_STRIKES; i++) {
            lose3();
        }
        assertThat(isWantedAt(nowNs)).isFalse();

        assertThat(exclusions.readmit(nowNs)).containsExactly(node(3));
        assertThat(isWantedAt(nowNs)).isTrue();
        assertThat(exclusions.readmit(nowNs)).isEmpty();

        lose3();
        assertThat(isWantedAt(nowNs)).as("it counts from the next loss on").isFalse();
    }

    @Test
    void shouldQuarantineLongerEachTimeAndForgiveAtLast() {
        for (int i = 0; i < Absence.FREE_STRIKES; i++) {
            lose3();
            assertThat(connectivity.isQuarantined(node(3), nowNs))
                    .as("lost %d times", i + 1)
                    .isFalse();
        }
        for (long holdNs = CONSENSUS_NS; holdNs < 2 * Absence.HOLD_MAX_NS; holdNs *= 2) {
            lose3();
            final long expectedNs = Math.min(holdNs, Absence.HOLD_MAX_NS);
            final long againNs = nowNs + expectedNs;
            assertThat(isWantedAt(againNs - 1)).isFalse();
            assertThat(isWantedAt(againNs)).isTrue();
        }
        connectivity.installed(nodes(1, 2, 3), OURS, nodes(1, 2, 3), none(), nowNs);
        nowNs += 3 * Absence.HOLD_MAX_NS;
        lose3();
        assertThat(connectivity.isQuarantined(node(3), nowNs)).isFalse();
    }

    /** Whether the ring wants to merge with node 3, which is alone and fully connected. */
    private boolean isWantedAt(final long atNs) {
        nowNs = atNs;
        tell(2, OUR_RING, OURS, nodes(1, 3), null);
        tell(3, ring(3, 4), nodes(3), nodes(1, 2), null);
        return connectivity.hearing(OUR_RING, OURS, nowNs).wanted() != null;
    }

    @Test
    void shouldNameALinkThatIsFaultyForAWhile() {
        for (int interval = 1; interval <= 10; interval++) {
            assertThat(connectivity.faults()).isEmpty();
            tell(2, OUR_RING, OURS, nodes(1), null);
            tell(3, ring(3, 4), nodes(3), nodes(1, 2), null);
            assertThat(connectivity.newFaults(nowNs))
                    .isEqualTo(interval == 10 ? List.of(new LinkFault(node(3), node(2), node(1))) : List.of());
            nowNs += MERGE_NS;
        }
        assertThat(connectivity.faults())
                .hasToString(
                        "[node 3 is heard by node 1 but not by node 2:" + " packets from node 3 to node 2 are lost]");
    }

    /** Node 3 was a member and is lost without notice. */
    private void lose3() {
        nowNs += 1;
        connectivity.gatherBegins(nowNs);
        install(OURS, nodes(1, 2, 3), nodes(1, 2, 3), none());
    }

    private void install(final NodeSet members, final NodeSet before, final NodeSet candidates, final NodeSet leavers) {
        connectivity.heard(node(2), nowNs);
        connectivity.installed(members, before, candidates, leavers, nowNs);
    }

    private void tell(
            final int from, final RingId ringId, final NodeSet members, final NodeSet heard, final RingId wanted) {
        connectivity.received(
                new MergeDetect(node(from), ringId, new Hearing(members, heard, wanted, true, null)), nowNs);
    }
}
