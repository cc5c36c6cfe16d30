/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;

/** Something that an operator may want to know about a node. */
public sealed interface NodeEvent {

    /**
     * The node has a new ring.
     *
     * @param joined members that were not on the last ring, or are on it again after they had left it
     * @param left nodes that were on the last ring and have left it, even if they are members again
     * @param cause why the last ring ended, as part of a sentence
     */
    record RingChanged(RingId ringId, NodeSet members, NodeSet joined, NodeSet left, String cause)
            implements NodeEvent {}

    /**
     * The node has gained or lost quorum.
     *
     * @param reason one sentence without a full stop
     */
    record QuorumChanged(boolean isQuorate, String reason) implements NodeEvent {}

    /** One of several links to a peer has come up or gone down. */
    record LinkChanged(int link, NodeId peer, boolean isConnected) implements NodeEvent {}

    /** A node was lost so often that it cannot return for some time. */
    record Quarantined(NodeId node, long holdNs) implements NodeEvent {}

    /**
     * A program on this host has connected to the node, or its connection has ended.
     *
     * @param connection identifies the connection
     * @param processId of the program
     * @param program its name; empty if it is not known
     */
    record ClientChanged(boolean isConnected, String connection, int processId, String program) implements NodeEvent {}
}
