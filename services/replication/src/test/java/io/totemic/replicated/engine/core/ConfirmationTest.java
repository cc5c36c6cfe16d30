/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfirmationTest {

    private static final ReplicaSet FIVE = new ReplicaSet(ClusterId.NONE, List.of(upTo(5)));

    @ParameterizedTest
    @CsvSource({"7, 2", "5, 2", "4, 1", "3, 0", "2, 0"})
    void shouldSpareOnlyTheReplicasInForceBeyondAMajority(final int inForce, final int mayLack) {
        assertThat(Confirmation.of(true, FIVE, upTo(inForce))).isEqualTo(new Confirmation(true, mayLack));
    }

    @Test
    void shouldSpareNobodyWhileTheNodesChange() {
        assertThat(Confirmation.of(false, FIVE.changingTo(upTo(3)), upTo(5))).isEqualTo(Confirmation.BY_ALL);
    }

    /** Three of five disks would confirm a write that four witnesses of seven nodes have all missed. */
    @Test
    void shouldWaitForAllIfADurableStateDoesNotKnowItsNodes() {
        assertThat(Confirmation.of(true, ReplicaSet.NONE, upTo(4))).isEqualTo(Confirmation.BY_ALL);
    }

    private static NodeSet upTo(final int last) {
        return NodeSet.copyOf(
                IntStream.rangeClosed(1, last).mapToObj(NodeId::of).toList());
    }
}
