/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

import io.totemic.protocol.Capabilities;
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
 * @param capabilities capabilities that all nodes of the ring support. A message in a format that not every build can
 *     read takes effect only if the configuration in which it is delivered has the corresponding capability
 */
public record GroupConfiguration(
        Kind kind,
        RingId ringId,
        NodeSet nodes,
        NodeSet transitionalSet,
        QuorumVerdict verdict,
        Capabilities capabilities) {

    /** Creates a configuration whose nodes are not known to support any capability. */
    public GroupConfiguration(
            final Kind kind,
            final RingId ringId,
            final NodeSet nodes,
            final NodeSet transitionalSet,
            final QuorumVerdict verdict) {
        this(kind, ringId, nodes, transitionalSet, verdict, Capabilities.NONE);
    }

    /**
     * Kinds of configurations: new messages are ordered only in a regular one; in a transitional one the remaining
     * messages of the previous ring are delivered.
     */
    public enum Kind {
        REGULAR,
        TRANSITIONAL
    }

    /**
     * The former name of {@link #transitionalSet()}.
     *
     * @deprecated use {@link #transitionalSet()}
     */
    @Deprecated
    public NodeSet companions() {
        return transitionalSet;
    }

    /** Whether new messages are ordered in this configuration. */
    public boolean isRegular() {
        return kind == Kind.REGULAR;
    }

    /** This configuration with another quorum decision. */
    public GroupConfiguration with(final QuorumVerdict changed) {
        return new GroupConfiguration(kind, ringId, nodes, transitionalSet, changed, capabilities);
    }

    public GroupConfiguration(
            final Kind kind,
            final RingId ringId,
            final NodeSet nodes,
            final NodeSet transitionalSet,
            final QuorumVerdict verdict,
            final Level level) {
        this(kind, ringId, nodes, transitionalSet, verdict, level.capabilities());
    }

    /** The level of the oldest member. */
    public Level level() {
        return capabilities.level();
    }
}
