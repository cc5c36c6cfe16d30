/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import org.junit.jupiter.api.Test;

final class WitnessesTest {

    private static final QuorumVerdict OF_FIVE = new QuorumVerdict(QuorumVerdict.State.QUORATE, 5, 3, 3);

    private final Witnesses witnesses = new Witnesses();

    @Test
    void shouldBeThoseWhoCameAlong() {
        witnesses.onInForce(ring(8, nodes(1, 2, 3, 4, 5), nodes(1)));
        assertThat(witnesses.areEnough(OF_FIVE)).isTrue();

        witnesses.onConfiguration(ring(12, nodes(1, 2, 3), nodes(1, 2)));
        assertThat(witnesses.areEnough(OF_FIVE)).isFalse();

        // They have returned, but may have been on another ring.
        witnesses.onConfiguration(ring(16, nodes(1, 2, 3, 4, 5), nodes(1, 2, 3)));
        assertThat(witnesses.areEnough(OF_FIVE)).isFalse();
    }

    @Test
    void shouldBeAllWhoAreThereWhenThoseWhoCameAlongAreEnough() {
        witnesses.onInForce(ring(8, nodes(1, 2, 3), nodes(1)));
        witnesses.onConfiguration(ring(12, nodes(1, 2, 3, 4, 5), nodes(1, 2, 3)));

        witnesses.onConfiguration(ring(16, nodes(1, 4, 5), nodes(1, 4, 5)));

        assertThat(witnesses.areEnough(OF_FIVE)).isTrue();
    }

    @Test
    void shouldNotChangeWithTheGroupOfARing() {
        witnesses.onInForce(ring(8, nodes(1, 2, 3), nodes(1)));

        witnesses.onConfiguration(ring(8, nodes(1, 2, 3), nodes(1)));

        assertThat(witnesses.areEnough(OF_FIVE)).isTrue();
    }

    @Test
    void shouldTellNothingOfAStateThatIsOutdated() {
        witnesses.onInForce(ring(8, nodes(1, 2, 3), nodes(1)));
        witnesses.forget();

        assertThat(witnesses.areEnough(OF_FIVE)).isFalse();
    }

    private static NodeSet nodes(final int... ids) {
        NodeSet nodes = NodeSet.EMPTY;
        for (final int id : ids) {
            nodes = nodes.plus(NodeId.of(id));
        }
        return nodes;
    }

    private static GroupConfiguration ring(final long seq, final NodeSet nodes, final NodeSet transitionalSet) {
        return new GroupConfiguration(
                GroupConfiguration.Kind.REGULAR,
                new RingId(nodes.lowest(), seq),
                nodes,
                transitionalSet,
                OF_FIVE,
                Level.CURRENT);
    }
}
