/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.replicated.core.NewLife;
import org.junit.jupiter.api.Test;

/** A new life gives no number to an entry that a lost replica may have given to another one. */
final class NewLifeTest {
    private final HandMadeGroup group = new HandMadeGroup(
            new ReplicaSettings(0, 100, 1000, 1000, NewLife.WHEN_TOLD, false, false, false, false, false));

    /** Node 3 applies one confirmed command and one as its ring ends. The other nodes go on, and then lose all. */
    private Version recoverFromNodeThree() {
        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);
        group.on(3).execute("a");
        group.deliverAll(1, 2, 3);
        group.on(3).execute("b");
        group.transitional(3);
        group.deliver(3, 3);
        final Version last = group.on(3).core.version();
        group.ring(1, 2);
        group.deliverAll(1, 2);
        group.restart(1);
        group.restart(2);
        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);
        assertThat(group.on(3).begin()).isTrue();
        group.deliverAll(1, 2, 3);
        return last;
    }

    @Test
    void shouldMoveOnlyTheUnconfirmedEntryAndDoSoOnAllReplicas() {
        final Version last = recoverFromNodeThree();

        final Version first = group.on(3).core.version();
        assertThat(group.on(3).renumberings).hasSize(1).isEqualTo(group.on(1).renumberings);
        final Renumbering renumbering = group.on(3).renumberings.get(0);
        final Mark confirmed = new Mark(last.life(), last.index() - 1);
        assertThat(renumbering.of(confirmed)).isEqualTo(confirmed);
        assertThat(renumbering.of(new Mark(last.life(), last.index())))
                .isEqualTo(new Mark(first.life(), first.index() - 1));
    }

    @Test
    void shouldAskForAYoungerRingInsteadOfReporting() {
        group.on(2).core.onLeastRingSeq(1_000);

        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(2).answers).containsExactly("asked for YOUNGER_RING");
        assertThat(group.on(1).core.standing()).isEqualTo(Standing.CATCHING_UP);
    }
}
