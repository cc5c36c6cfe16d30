/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.memory.core.Announcement;
import io.totemic.memory.core.Ledger;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a node tells the others about memory. A ledger that has heard it can still tell its own figures. */
final class AnnouncementTarget implements FuzzTarget {
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId SENDER = NodeId.of(2);

    @Override
    public boolean decode(final byte[] input) {
        final Optional<Announcement> read = Announcement.decode(input);
        read.ifPresent(announcement -> {
            final byte[] written = announcement.encode();
            Expect.that(
                    Arrays.equals(Announcement.decode(written).orElseThrow().encode(), written),
                    "what is written again is the same");
            final Ledger ledger = new Ledger(1 << 20);
            ledger.onMembers(SELF, NodeSet.copyOf(List.of(SELF, SENDER)));
            ledger.onAnnouncement(SENDER, announcement);
            Expect.that(ledger.limitBytes() > 0 && ledger.usedBytes() >= 0, "no sum overflows");
            Expect.that(Announcement.decode(ledger.announce().encode()).isPresent(), "the next announcement is valid");
        });
        return read.isPresent();
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(new Announcement(
                        new TreeMap<>(Map.of(SENDER, 1L << 26, NodeId.of(3), 1L << 25)),
                        new TreeMap<>(Map.of("totemic.map/orders", 70_000L)),
                        1 << 20,
                        1L << 30)
                .encode());
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(32 * 1024, 500);
    }
}
