/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumStatus.Flag;
import io.totemic.protocol.QuorumStatus.Node;
import io.totemic.protocol.QuorumStatus.NodeState;

/**
 * The votes of all members, as votequorum reports them.
 *
 * @param total votes that are present, including those that the quorum device gives to the node
 * @param highestExpected the highest number of votes that a member expects
 */
public record PresentVotes(int total, int highestExpected) {

    /** The votes, from the point of view of {@code node}. */
    public static PresentVotes of(final QuorumStatus status, final Node node) {
        int total =
                node.flags().contains(Flag.DEVICE_CAST_VOTE) ? status.device().votes() : 0;
        int highestExpected = 0;
        for (final Node each : status.nodes()) {
            if (each.state() == NodeState.MEMBER) {
                total += each.votes();
                highestExpected = Math.max(highestExpected, each.expectedVotes());
            }
        }
        return new PresentVotes(total, highestExpected);
    }
}
