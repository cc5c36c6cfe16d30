/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/**
 * A configuration in which members can send new messages.
 *
 * @param ringId the ring
 * @param members its members, in ascending order
 * @param joined members that were not in the previous regular configuration together with this node
 * @param capabilities capabilities that all members support; the same value at each member
 */
public record RegularConfiguration(RingId ringId, NodeSet members, NodeSet joined, Capabilities capabilities)
        implements Configuration {

    /** Creates a configuration whose members are not known to support any capability. */
    public RegularConfiguration(final RingId ringId, final NodeSet members, final NodeSet joined) {
        this(ringId, members, joined, Capabilities.NONE);
    }

    public RegularConfiguration(final RingId ringId, final NodeSet members, final NodeSet joined, final Level level) {
        this(ringId, members, joined, level.capabilities());
    }

    /** The level of the oldest member. */
    public Level level() {
        return capabilities.level();
    }
}
