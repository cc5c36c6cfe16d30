/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 3 replaces node 1, in a round that is entry 10. This is the replica of node 4. */
final class DurabilityTest {
    private final Durability durability = new Durability(NodeId.of(4), Recovered.NOTHING);

    @BeforeEach
    void beginRound() {
        durability.onInForce(
                entry(10), 3, ReplicaSet.NONE.changingTo(nodes(1, 2, 4)).changingTo(nodes(2, 3, 4)));
    }

    private static Version entry(final long index) {
        return new Version(8, 12, index, 1);
    }

    private static NodeSet nodes(final int... ids) {
        return NodeSet.copyOf(Arrays.stream(ids).mapToObj(NodeId::of).toList());
    }

    private long confirmedWith(final NodeSet disks, final long index) {
        disks.forEach(node -> durability.onStored(node, index));
        durability.confirm(12, new Effects<>());
        return durability.confirmedIndex();
    }

    @Test
    void shouldConfirmNothingUntilHalfOfTheEarlierNodesHaveStoredTheRound() {
        assertThat(confirmedWith(nodes(2, 3), 12)).isZero();

        assertThat(confirmedWith(nodes(4), 10)).isEqualTo(12);
    }

    @Test
    void shouldDoWithoutOneDiskOnceTheRoundIsConfirmed() {
        confirmedWith(nodes(2, 4), 10);

        assertThat(confirmedWith(nodes(3), 11)).isEqualTo(10);
        assertThat(confirmedWith(nodes(2), 11)).isEqualTo(11);
    }

    @Test
    void shouldConfirmNoMoreThanItHasAppliedWhenReceiptsOvertakeTheEntries() {
        assertThat(confirmedWith(nodes(2, 3, 4), 14)).isEqualTo(12);
        assertThat(durability.isAhead()).isTrue();

        durability.confirm(15, new Effects<>());

        assertThat(durability.confirmedIndex()).isEqualTo(14);
        assertThat(durability.isAhead()).isFalse();
    }

    @Test
    void shouldCountNoDiskThatHasOnlyEntriesFromBeforeTheRound() {
        assertThat(durability.isOfRound(entry(9))).isFalse();
        assertThat(durability.isOfRound(entry(10))).isTrue();
    }
}
