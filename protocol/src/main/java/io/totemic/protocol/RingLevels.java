/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node knows of the levels and releases of the nodes.
 *
 * @param own the level of this node
 * @param ofRing the level of the last installed ring, which is the same at each member; empty before the first ring
 * @param behind the members that keep that ring below the level of this node
 * @param ringsHeldDown number of rings so far that were below the level of this node
 * @param versions what the members say that they run, such as {@code 0.6.0 (0ef1705f)}
 * @param refused for each node that is too old for a ring with this one, a sentence that names the way up. A node is
 *     listed until it is heard in another process, or is removed from the nodelist
 */
@InternalApi
public record RingLevels(
        Level own,
        Optional<Level> ofRing,
        NodeSet behind,
        long ringsHeldDown,
        SortedMap<NodeId, String> versions,
        SortedMap<NodeId, String> refused) {

    public RingLevels {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
    }

    /** Of a node that has not heard any other yet. */
    public static RingLevels beforeFirstRing(final Level own) {
        return new RingLevels(own, Optional.empty(), NodeSet.EMPTY, 0, new TreeMap<>(), new TreeMap<>());
    }
}
