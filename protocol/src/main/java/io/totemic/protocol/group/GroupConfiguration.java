/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;

/**
 * The configuration of the ring to which a group belongs.
 *
 * @param kind regular or transitional
 * @param ringId the ring; in a transitional configuration, the ring that has ended
 * @param nodes members of the ring; in a transitional configuration, the members of the ended ring that continue
 *     together
 * @param transitionalSet the transitional set: the {@code nodes} that have shared every configuration with this node
 *     since the last regular configuration that was delivered here. They have delivered the same messages to the group
 *     as this node
 * @param verdict the quorum decision; pending in a transitional configuration
 * @param level the level of the oldest node of the ring. A message in a form that the previous release cannot read
 *     takes effect only if the configuration in which it is delivered has the level for it
 */
public record GroupConfiguration(
        Kind kind,
        RingId ringId,
        NodeSet nodes,
        NodeSet transitionalSet,
        QuorumVerdict verdict,
        @InternalApi Level level) {

    /**
     * Kinds of configurations: new messages are ordered only in a regular one; in a transitional one the remaining
     * messages of the previous ring are delivered.
     */
    public enum Kind {
        REGULAR,
        TRANSITIONAL
    }

    /** Whether new messages are ordered in this configuration. */
    public boolean isRegular() {
        return kind == Kind.REGULAR;
    }

    /** This configuration with another quorum decision. */
    public GroupConfiguration with(final QuorumVerdict changed) {
        return new GroupConfiguration(kind, ringId, nodes, transitionalSet, changed, level);
    }
}
