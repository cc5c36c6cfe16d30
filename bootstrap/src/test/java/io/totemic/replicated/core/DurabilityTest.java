/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import org.junit.jupiter.api.Test;

final class DurabilityTest {

    private final Effects<ReplicaEffect> effects = new Effects<>();

    @Test
    void shouldConfirmEntriesThatTheirReportsHaveOvertaken() {
        final Durability durability = new Durability(NodeId.of(1), Recovered.NOTHING);
        durability.onInForce(new Version(4, 4, 1, 0), 3, ReplicaSet.NONE);
        durability.onStored(NodeId.of(2), 9);
        durability.onStored(NodeId.of(3), 7);

        durability.confirm(5, effects);
        durability.confirm(9, effects);

        assertThat(effects.asList()).containsExactly(new StateEffect.Confirm(5), new StateEffect.Confirm(7));
    }

    @Test
    void shouldRepeatOnlyTheLastNoteInOrder() {
        final Round round = new Round(4, new GroupMember(NodeId.of(1), 1), 1);
        final ReplicaMessage.Stored first = new ReplicaMessage.Stored(round, 1);
        final ReplicaMessage.Stored last = new ReplicaMessage.Stored(round, 2);
        final Outbox outbox = new Outbox(100);
        outbox.report(first, true, effects);
        outbox.send(true, effects);
        outbox.report(last, true, effects);

        outbox.repeatReport();
        outbox.send(true, effects);

        assertThat(effects.asList())
                .containsExactly(
                        new ReplicaEffect.SendNote(first),
                        new ReplicaEffect.SendNote(last),
                        new ReplicaEffect.Multicast(last));
    }
}
