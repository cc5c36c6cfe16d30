/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ErasureTest {

    private static final GroupMember FIRST = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember SECOND = new GroupMember(NodeId.of(2), 1);
    private static final Round ROUND = new Round(8, FIRST, 1);

    private final Erasure erasure = new Erasure(ROUND, List.of(FIRST, SECOND));

    private void deliver(final GroupMember sender, final ReplicaMessage message) {
        erasure.onEvent(new MemberEvent.Delivered(
                "it", sender, new Position(new RingId(NodeId.of(1), 8), 1, 0), message.encode()));
    }

    @Test
    void shouldCountNeitherAnotherRoundNorADiskThatHasFailed() {
        deliver(FIRST, erasure.report(true));
        deliver(SECOND, new ReplicaMessage.Erased(new Round(4, FIRST, 1), true));
        assertThat(erasure.isOver()).isFalse();

        deliver(SECOND, erasure.report(false));

        assertThat(erasure.isOver()).isTrue();
        assertThat(erasure.unconfirmed()).isEqualTo(NodeSet.of(NodeId.of(2)));
    }
}
