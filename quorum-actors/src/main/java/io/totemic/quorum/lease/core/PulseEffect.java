/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;

/** What {@link Pulses} asks for. */
public sealed interface PulseEffect {

    /** Send a pulse to each of these nodes. */
    record Send(NodeSet targets, Pulse pulse) implements PulseEffect {}

    /** Form a ring without these members. Repeated until there is one. */
    record Exclude(NodeSet nodes, Cause cause) implements PulseEffect {}

    /** Ignore calls of exactly these nodes. */
    record KeepOut(NodeSet nodes) implements PulseEffect {}

    /** Log that a node stays out for this time because it stalls. */
    record Banned(NodeId node, long holdNs) implements PulseEffect {}

    /** Leave this ring, so that the quorum decision is pending. */
    record Regroup(RingId ringId) implements PulseEffect {}

    /** Why members are excluded. */
    enum Cause {
        SILENT,
        BROKEN_LINK,
        STALLING
    }
}
