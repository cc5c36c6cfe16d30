/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DiskLimitsTest {
    private static final long MIB = 1 << 20;
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);

    private final DiskLimits disks = new DiskLimits();

    @BeforeEach
    void hear() {
        disks.onOwn(10 * MIB);
        disks.onAnnouncement(TWO, 20 * MIB);
        disks.onAnnouncement(THREE, 30 * MIB);
    }

    @Test
    void shouldGoByTheDiskThatCompletesAMajority() {
        assertThat(disks.limitBytes()).isEqualTo(20 * MIB);
    }

    @Test
    void shouldNeedTheFullerDiskWhileAnotherNodeIsAbsent() {
        disks.onNodes(NodeSet.of(TWO), _ -> true);

        assertThat(disks.limitBytes()).isEqualTo(10 * MIB);
    }

    @Test
    void shouldCountNoNodeThatStoresNothingOrWasRemoved() {
        final NodeId four = NodeId.of(4);
        disks.onAnnouncement(NodeId.of(5), DiskLimits.NONE);
        disks.onAnnouncement(four, 40 * MIB);
        disks.onNodes(NodeSet.of(TWO, THREE), _ -> true);
        assertThat(disks.limitBytes()).isEqualTo(10 * MIB);

        disks.onNodes(NodeSet.of(TWO, THREE), node -> !node.equals(four));

        assertThat(disks.limitBytes()).isEqualTo(20 * MIB);
    }

    @Test
    void shouldAnnounceOnlyChangesThatMatterBesideTheRoom() {
        assertThat(disks.isAnnouncementDue(0)).isTrue();
        disks.announce();

        disks.onOwn(10 * MIB - 100_000);

        assertThat(disks.isAnnouncementDue(MIB)).isFalse();
        assertThat(disks.isAnnouncementDue(10 * MIB - 200_000)).isTrue();
    }

    @Test
    void shouldLeaveOutOfAnAnnouncementTheLimitOfNoDisk() {
        final byte[] without = new Announcement(new TreeMap<>(), new TreeMap<>(), 0, DiskLimits.NONE).encode();
        final byte[] with = new Announcement(new TreeMap<>(), new TreeMap<>(), 0, MIB).encode();

        assertThat(with).startsWith(without).hasSize(without.length + Long.BYTES);
        assertThat(Announcement.decode(with).orElseThrow().diskLimitBytes()).isEqualTo(MIB);
        assertThat(Announcement.decode(without).orElseThrow().diskLimitBytes()).isEqualTo(DiskLimits.NONE);
    }
}
