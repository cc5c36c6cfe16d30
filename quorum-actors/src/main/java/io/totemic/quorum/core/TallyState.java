/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The complete state of one node's vote count. Members exchange it when a configuration is synchronised, so that each
 * can follow how the others decide and all reach the same quorum decision. Corosync has no such message.
 *
 * @param self the node that counts
 * @param modes its options
 * @param nodes all nodes that it has seen
 * @param members members of the configuration that begins
 * @param previousMembers members of the previous configuration
 * @param quorum number of votes that it last needed
 * @param lowest lowest member when it was last quorate; null if it never was
 * @param highest highest member when it was last quorate; null if it never was
 * @param expectedVotesBarrier the last value to which expected votes were set
 * @param trackedVotes the highest number of expected votes so far
 * @param deviceVotes votes of the quorum device
 * @param window number of its last last_man_standing window
 * @param isWindowOpen whether that window is still running
 * @param isWaitingForAll whether it waits for all nodes
 * @param isDeviceLimited whether an operator has given up the absent nodes, which limits the votes of the device
 */
public record TallyState(
        NodeId self,
        TallyModes modes,
        SortedMap<NodeId, NodeEntry> nodes,
        NodeSet members,
        NodeSet previousMembers,
        int quorum,
        NodeId lowest,
        NodeId highest,
        int expectedVotesBarrier,
        int trackedVotes,
        int deviceVotes,
        int window,
        boolean isWindowOpen,
        boolean isWaitingForAll,
        boolean isDeviceLimited)
        implements QuorumMessage {

    public TallyState {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }
}
