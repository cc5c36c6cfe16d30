/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How often each node has joined a ring of this one. A member of two rings with two different counts has been away in
 * between, which the lists of members do not show.
 *
 * <p>Written by the ring loop, read by any thread.
 */
public final class JoinCounts {
    /** Readers learn of a ring by a message, so they may be some rings behind. */
    private static final int KEPT_RINGS = 64;

    private record OnRing(RingId ring, Map<NodeId, Integer> counts) {}

    /** The latest first. */
    private volatile List<OnRing> rings = List.of();

    JoinCounts() {}

    void add(final RegularConfiguration ring) {
        final Map<NodeId, Integer> counts = new HashMap<>(latest());
        ring.joined().forEach(node -> counts.merge(node, 1, Integer::sum));
        ring.members().forEach(node -> counts.putIfAbsent(node, 1));
        rings = Stream.concat(Stream.of(new OnRing(ring.ringId(), Map.copyOf(counts))), rings.stream())
                .limit(KEPT_RINGS)
                .toList();
    }

    /** The counts now. */
    public Map<NodeId, Integer> latest() {
        return rings.isEmpty() ? Map.of() : rings.get(0).counts();
    }

    /** The counts when this ring was formed; the latest ones if that is too long ago. */
    public Map<NodeId, Integer> on(final RingId ring) {
        return rings.stream()
                .filter(each -> each.ring().equals(ring))
                .findFirst()
                .map(OnRing::counts)
                .orElseGet(this::latest);
    }
}
