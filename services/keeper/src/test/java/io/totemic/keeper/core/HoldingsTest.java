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
import java.util.Map;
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

    private Holdings.Plan plan(final long nowNs, final GroupMember... members) {
        return holdings.plan(Map.of("it", List.of(members)), NodeSet.of(KEEPER.node()), nowNs);
    }

    @Test
    void shouldWantAStateUntilItIsOpened() {
        assertThat(plan(0).toOpen()).isEmpty();
        holdings.onAsked("it");
        assertThat(plan(1).toOpen()).containsExactly("it");
        assertThat(plan(2).toOpen()).containsExactly("it");
        holdings.onOpened("it", 2);
        assertThat(plan(3, APPLICATION).toOpen()).isEmpty();
        holdings.onStopped("it");
        assertThat(plan(4).toOpen()).containsExactly("it");
    }

    @Test
    void shouldFollowOnlyThoseWhoJoinAfterADestruction() {
        holdings.onGone("it", RING, List.of(APPLICATION, KEEPER), 0);
        assertThat(plan(1, APPLICATION, KEEPER).toOpen()).isEmpty();
        assertThat(plan(2, KEEPER).toOpen()).isEmpty();
        assertThat(plan(3, APPLICATION, KEEPER).toOpen()).containsExactly("it");
    }

    /** Seed 733669099610 of the rollouts: a node was restarted between two looks, and created the map again. */
    @Test
    void shouldFollowAMemberOfTheNextRingThatHasTheNumberOfAnEraser() {
        holdings.onGone("it", RING, List.of(APPLICATION), 0);
        holdings.onRing(RING, 0);
        assertThat(plan(SOON_NS, APPLICATION).toOpen()).isEmpty();

        holdings.onRing(NEXT_RING, SOON_NS);

        assertThat(plan(2 * SOON_NS - 1, APPLICATION).toOpen()).isEmpty();
        assertThat(plan(2 * SOON_NS, APPLICATION).toOpen()).containsExactly("it");
    }

    @Test
    void shouldFollowItEvenIfTheDestructionIsReportedLate() {
        holdings.onRing(NEXT_RING, 0);
        holdings.onGone("it", RING, List.of(APPLICATION), 0);

        assertThat(plan(SOON_NS, APPLICATION).toOpen()).containsExactly("it");
    }

    /** Seed 415018353118 of the application: the keepers opened an unused election again for each other. */
    @Test
    void shouldNotFollowAKeeperThatIsStillClosingWhenTheRingChanges() {
        holdings.onOpened("it", 0);
        plan(0, KEEPER);
        assertThat(plan(Holdings.IDLE_NS, KEEPER).toClose()).containsExactly("it");

        holdings.onRing(NEXT_RING, Holdings.IDLE_NS);

        assertThat(plan(Holdings.IDLE_NS + 1, KEEPER).toOpen()).isEmpty();
    }

    @Test
    void shouldForgetAFileThatWasDestroyedBeforeItWasOpened() {
        holdings.onAsked("it");
        holdings.onGone("it", RING, List.of(), 0);
        assertThat(plan(1).toOpen()).isEmpty();
    }

    @Test
    void shouldNotFollowAnotherKeeperToAnOrphanAtOnce() {
        holdings.onOpened("it", 0);
        holdings.onOrphaned("it", 0);
        assertThat(plan(1, KEEPER).toOpen()).isEmpty();
        assertThat(plan(Holdings.QUIET_NS, APPLICATION).toOpen()).containsExactly("it");
    }

    @Test
    void shouldNotCloseWhatAnApplicationHasOpenOrWhatWasUsed() {
        holdings.onOpened("it", 0);
        plan(0, APPLICATION);
        assertThat(plan(Holdings.IDLE_NS, APPLICATION).toClose()).isEmpty();
        holdings.onUsed("it", Holdings.IDLE_NS + 1);
        assertThat(plan(2 * Holdings.IDLE_NS).toClose()).isEmpty();
        assertThat(plan(2 * Holdings.IDLE_NS + 1).toClose()).containsExactly("it");
    }

    @Test
    void shouldWaitForTheEndOfARoundWithoutRestartingTheTime() {
        holdings.onOpened("it", 0);
        plan(0, KEEPER);
        holdings.onUnknownContent("it");
        assertThat(plan(Holdings.IDLE_NS).toClose()).isEmpty();
        assertThat(plan(Holdings.IDLE_NS + 1).toClose()).containsExactly("it");
    }

    @Test
    void shouldReturnToAKeeperThatHasNotClosed() {
        holdings.onOpened("it", 0);
        plan(0, KEEPER);
        assertThat(plan(Holdings.IDLE_NS, KEEPER).toClose()).containsExactly("it");
        assertThat(plan(Holdings.IDLE_NS + 1, KEEPER).toOpen()).isEmpty();
        assertThat(plan(Holdings.IDLE_NS + Holdings.LEAVING_NS, KEEPER).toOpen())
                .containsExactly("it");
    }
}
