/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HoldingsTest {

    private static final GroupMember APPLICATION = new GroupMember(NodeId.of(1), 5);
    private static final GroupMember KEEPER = new GroupMember(NodeId.of(2), 5);

    private static final RingId RING = new RingId(NodeId.of(1), 4);
    private static final RingId NEXT_RING = new RingId(NodeId.of(1), 8);

    private static final long SOON_NS = Holdings.LEAVING_AFTER_RING_NS;

    private final Holdings holdings = new Holdings();

    @BeforeEach
    void formRing() {
        holdings.onRing(RING, 0);
    }

    private Holdings.Step decide(final long nowNs, final GroupMember... members) {
        return holdings.decide("it", List.of(members), NodeSet.of(KEEPER.node()), nowNs);
    }

    private void openBlank() {
        holdings.onOpened("it", 0);
        holdings.onContent("it", Holdings.Content.BLANK);
    }

    @Test
    void shouldHaveADeadlineOnlyWhileTimeAloneCanChangeItsDecision() {
        openBlank();
        decide(0, APPLICATION);
        assertThat(holdings.nextDeadlineNs()).isEmpty();

        decide(7);
        assertThat(holdings.nextDeadlineNs()).hasValue(7 + Holdings.IDLE_NS);
        assertThat(holdings.takeDue(6 + Holdings.IDLE_NS)).isEmpty();
        assertThat(holdings.takeDue(7 + Holdings.IDLE_NS)).containsExactly("it");

        holdings.onContent("it", Holdings.Content.FILLED);
        decide(7 + Holdings.IDLE_NS);
        assertThat(holdings.nextDeadlineNs()).isEmpty();
    }

    @Test
    void shouldWantAStateUntilItIsOpened() {
        assertThat(decide(0)).isEqualTo(Holdings.Step.NONE);
        holdings.onAsked("it");
        assertThat(decide(1)).isEqualTo(Holdings.Step.OPEN);
        assertThat(decide(2)).isEqualTo(Holdings.Step.OPEN);
        holdings.onOpened("it", 2);
        assertThat(decide(3, APPLICATION)).isEqualTo(Holdings.Step.NONE);
        holdings.onStopped("it");
        assertThat(decide(4)).isEqualTo(Holdings.Step.OPEN);
    }

    @Test
    void shouldFollowOnlyThoseWhoJoinAfterADestruction() {
        holdings.onGone("it", RING, List.of(APPLICATION, KEEPER), 0);
        assertThat(decide(1, APPLICATION, KEEPER)).isEqualTo(Holdings.Step.NONE);
        assertThat(decide(2, KEEPER)).isEqualTo(Holdings.Step.NONE);
        assertThat(decide(3, APPLICATION, KEEPER)).isEqualTo(Holdings.Step.OPEN);
    }

    /** Seed 733669099610 of the rollouts: a node was restarted between two looks, and created the map again. */
    @Test
    void shouldFollowAMemberOfTheNextRingThatHasTheNumberOfAnEraser() {
        holdings.onGone("it", RING, List.of(APPLICATION), 0);
        holdings.onRing(RING, 0);
        assertThat(decide(SOON_NS, APPLICATION)).isEqualTo(Holdings.Step.NONE);

        holdings.onRing(NEXT_RING, SOON_NS);

        assertThat(decide(2 * SOON_NS - 1, APPLICATION)).isEqualTo(Holdings.Step.NONE);
        assertThat(decide(2 * SOON_NS, APPLICATION)).isEqualTo(Holdings.Step.OPEN);
    }

    @Test
    void shouldFollowItEvenIfTheDestructionIsReportedLate() {
        holdings.onRing(NEXT_RING, 0);
        holdings.onGone("it", RING, List.of(APPLICATION), 0);

        assertThat(decide(SOON_NS, APPLICATION)).isEqualTo(Holdings.Step.OPEN);
    }

    /** Seed 415018353118 of the application: the keepers opened an unused election again for each other. */
    @Test
    void shouldNotFollowAKeeperThatIsStillClosingWhenTheRingChanges() {
        openBlank();
        decide(0, KEEPER);
        assertThat(decide(Holdings.IDLE_NS, KEEPER)).isEqualTo(Holdings.Step.CLOSE);

        holdings.onRing(NEXT_RING, Holdings.IDLE_NS);

        assertThat(decide(Holdings.IDLE_NS + 1, KEEPER)).isEqualTo(Holdings.Step.NONE);
    }

    @Test
    void shouldForgetAFileThatWasDestroyedBeforeItWasOpened() {
        holdings.onAsked("it");
        holdings.onGone("it", RING, List.of(), 0);
        assertThat(decide(1)).isEqualTo(Holdings.Step.NONE);
    }

    @Test
    void shouldNotFollowAnotherKeeperToAnOrphanAtOnce() {
        holdings.onOpened("it", 0);
        holdings.onOrphaned("it", 0);
        assertThat(decide(1, KEEPER)).isEqualTo(Holdings.Step.NONE);
        assertThat(decide(Holdings.QUIET_NS, APPLICATION)).isEqualTo(Holdings.Step.OPEN);
    }

    @Test
    void shouldNotCloseWhatAnApplicationHasOpenOrWhatWasUsed() {
        openBlank();
        decide(0, APPLICATION);
        assertThat(decide(Holdings.IDLE_NS, APPLICATION)).isEqualTo(Holdings.Step.NONE);
        decide(Holdings.IDLE_NS);
        holdings.onUsed("it", Holdings.IDLE_NS + 1);
        assertThat(decide(2 * Holdings.IDLE_NS)).isEqualTo(Holdings.Step.NONE);
        assertThat(decide(2 * Holdings.IDLE_NS + 1)).isEqualTo(Holdings.Step.CLOSE);
    }

    @Test
    void shouldWaitForTheEndOfARoundWithoutRestartingTheTime() {
        openBlank();
        decide(0, KEEPER);
        holdings.onContent("it", Holdings.Content.UNKNOWN);
        assertThat(decide(Holdings.IDLE_NS)).isEqualTo(Holdings.Step.NONE);
        holdings.onContent("it", Holdings.Content.BLANK);
        assertThat(decide(Holdings.IDLE_NS + 1)).isEqualTo(Holdings.Step.CLOSE);
    }

    @Test
    void shouldReturnToAKeeperThatHasNotClosed() {
        openBlank();
        decide(0, KEEPER);
        assertThat(decide(Holdings.IDLE_NS, KEEPER)).isEqualTo(Holdings.Step.CLOSE);
        assertThat(decide(Holdings.IDLE_NS + 1, KEEPER)).isEqualTo(Holdings.Step.NONE);
        assertThat(decide(Holdings.IDLE_NS + Holdings.LEAVING_NS, KEEPER)).isEqualTo(Holdings.Step.OPEN);
    }
}
