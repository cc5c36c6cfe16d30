/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Capabilities of the members of a ring, as known to one of them.
 *
 * @param own capabilities of this node
 * @param ofRing capabilities that all members of the last installed ring support; the same value at each of them, empty
 *     before the first ring
 * @param lackedBy the members that keep the ring from using all capabilities of this node, and what each of them lacks.
 *     A member that lacks {@link Capability#CAPABILITIES} does not announce its capabilities
 * @param ringsHeldDown number of rings so far that had to do without a capability of this node
 * @param versions what the other members say that they run, such as {@code 0.5.0 (1cdd8fcd)}; they do so from 0.5 on
 */
public record SharedCapabilities(
        Capabilities own,
        Capabilities ofRing,
        SortedMap<NodeId, Capabilities> lackedBy,
        long ringsHeldDown,
        SortedMap<NodeId, String> versions) {

    /** Creates the value without any versions. */
    public SharedCapabilities(
            final Capabilities own,
            final Capabilities ofRing,
            final SortedMap<NodeId, Capabilities> lackedBy,
            final long ringsHeldDown) {
        this(own, ofRing, lackedBy, ringsHeldDown, new TreeMap<>());
    }

    /** Creates the value for a node that has not been on a ring yet. */
    public SharedCapabilities(final Capabilities own) {
        this(own, Capabilities.NONE, new TreeMap<>(), 0);
    }

    public SharedCapabilities {
        lackedBy = Collections.unmodifiableSortedMap(new TreeMap<>(lackedBy));
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
    }

    /** Capabilities of this node that the ring cannot use. */
    public Capabilities missing() {
        return own.minus(ofRing);
    }
}
