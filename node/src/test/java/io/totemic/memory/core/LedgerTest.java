/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LedgerTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);

    private final Ledger ledger = new Ledger(6_400);

    private static NodeSet nodes(final NodeId... ids) {
        return NodeSet.copyOf(Arrays.asList(ids));
    }

    private void hear(final NodeId sender, final Map<NodeId, Long> budgets, final Map<String, Long> states) {
        final byte[] message = new Announcement(
                        new TreeMap<>(budgets),
                        new TreeMap<>(states),
                        sender.equals(THREE) ? 1 << 20 : 0,
                        DiskLimits.NONE)
                .encode();
        ledger.onAnnouncement(sender, Announcement.decode(message).orElseThrow());
    }

    @BeforeEach
    void join() {
        ledger.onMembers(ONE, nodes(ONE, TWO, THREE));
        ledger.onRoster(nodes(ONE, TWO, THREE));
    }

    @Test
    void shouldLeaveAStateWhatTheOthersDoNotNeed() {
        ledger.onReplica("a", 1_000, 1);
        ledger.onReplica("b", 400, 1);

        assertThat(ledger.usedBytes()).isEqualTo(1_400);
        assertThat(ledger.roomFor("a")).isEqualTo(6_000);
        assertThat(ledger.roomFor("new")).isEqualTo(5_000);
    }

    @Test
    void shouldCountAStateAsOthersHaveItUntilItServesHere() {
        hear(TWO, Map.of(TWO, 6_400L), Map.of("a", 3_000L));
        hear(THREE, Map.of(THREE, 6_400L), Map.of("a", 2_900L));
        ledger.onReplica("a", 100, 0);
        assertThat(ledger.usedBytes()).isEqualTo(3_000);

        ledger.onReplica("a", 0, 1);
        assertThat(ledger.usedBytes()).isEqualTo(100);

        ledger.onReplica("a", -100, -1);
        ledger.onMembers(ONE, nodes(ONE, THREE));
        assertThat(ledger.usedBytes()).isEqualTo(2_900);
        hear(THREE, Map.of(THREE, 6_400L), Map.of());
        assertThat(ledger.usedBytes()).isZero();
    }

    @Test
    void shouldGoByTheSmallestNodeUntilThatIsRemoved() {
        hear(THREE, Map.of(THREE, 2_000L), Map.of());
        ledger.onMembers(ONE, nodes(ONE, TWO));
        assertThat(ledger.limitBytes()).isEqualTo(2_000);
        assertThat(ledger.smallestNode()).contains(THREE);

        ledger.onRoster(nodes(ONE, TWO));
        hear(TWO, Map.of(TWO, 9_000L, THREE, 2_000L), Map.of());
        assertThat(ledger.limitBytes()).isEqualTo(6_400);
        assertThat(ledger.smallestNode()).isEmpty();
    }

    @Test
    void shouldBelieveOthersOnlyAboutAbsentNodes() {
        ledger.onMembers(ONE, nodes(ONE, TWO));
        hear(TWO, Map.of(ONE, 10L, TWO, 9_000L, THREE, 2_000L), Map.of());
        assertThat(ledger.limitBytes()).isEqualTo(2_000);

        ledger.onMembers(ONE, nodes(ONE, TWO, THREE));
        hear(THREE, Map.of(THREE, 5_000L), Map.of());
        hear(TWO, Map.of(TWO, 9_000L, THREE, 2_000L), Map.of());
        assertThat(ledger.limitBytes()).isEqualTo(5_000);
    }

    @Test
    void shouldCountLongValuesAsTheMemberDoesWhoseHeapWastesMost() {
        final Padding padding = Padding.NONE.plus(600 * 1024 - 16);
        hear(TWO, Map.of(TWO, 6_400L), Map.of());
        assertThat(ledger.bytesOf(padding)).isZero();

        hear(THREE, Map.of(THREE, 6_400L), Map.of());
        assertThat(ledger.bytesOf(padding)).isEqualTo(424 * 1024);
    }

    @Test
    void shouldAnnounceOnlyWhatMatters() {
        ledger.announce();
        ledger.onReplica("a", 100, 1);
        assertThat(ledger.isAnnouncementDue()).isFalse();

        ledger.onReplica("b", 1, 1);
        assertThat(ledger.isAnnouncementDue()).isTrue();
        assertThat(ledger.announce().states()).isEqualTo(Map.of("a", 100L, "b", 1L));
        assertThat(ledger.isAnnouncementDue()).isFalse();

        ledger.onReplica("b", -1, -1);
        assertThat(ledger.isAnnouncementDue()).isTrue();
    }
}
