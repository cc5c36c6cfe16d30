/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import org.junit.jupiter.api.Test;

final class AbsenteesTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeSet ALL = NodeSet.of(ONE, TWO, THREE);

    private final Absentees absentees = new Absentees();

    private void beTogether() {
        absentees.onRing(ALL, false);
        absentees.onPastWaited();
    }

    @Test
    void shouldWaitForWhatItDoesNotKnowAtFirst() {
        absentees.onRing(ALL, false);

        assertThat(absentees.isSettled(node -> true)).isFalse();
        absentees.onPastWaited();
        assertThat(absentees.isSettled(node -> false)).isTrue();
    }

    @Test
    void shouldWaitForWhoIsGoneUnlessHeHasEnded() {
        beTogether();

        assertThat(absentees.onRing(NodeSet.of(ONE, TWO), true)).isEqualTo(NodeSet.of(THREE));
        assertThat(absentees.isSettled(node -> false)).isFalse();
        assertThat(absentees.isSettled(THREE::equals)).isTrue();
        absentees.onWaited(THREE);
        assertThat(absentees.isSettled(node -> false)).isTrue();
    }

    /** A node that joins need not be waited for, and one that returns is notified in order. */
    @Test
    void shouldNotWaitForWhoIsHere() {
        beTogether();
        absentees.onRing(NodeSet.of(ONE, TWO), true);

        assertThat(absentees.onRing(ALL, true)).isEqualTo(NodeSet.EMPTY);
        assertThat(absentees.isSettled(node -> false)).isTrue();
    }

    @Test
    void shouldGoOnWaitingWhenTheRingChangesAgain() {
        beTogether();
        absentees.onRing(NodeSet.of(ONE, TWO), true);
        absentees.onRing(NodeSet.of(ONE, TWO), true);

        assertThat(absentees.isSettled(node -> false)).isFalse();
    }

    /** Other nodes may have had quorum meanwhile, and granted the lock to a node that has left since. */
    @Test
    void shouldTrustNothingAfterARingWithoutQuorum() {
        beTogether();
        absentees.onRing(NodeSet.of(ONE), true);

        absentees.onRing(ALL, false);

        assertThat(absentees.isSettled(node -> true)).isFalse();
    }
}
