/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Trial;

/**
 * Sends the frames of the membership protocol. Called only on the ring loop. Never throws because of network errors.
 */
public interface MembershipFrames {

    /** Sends to all nodes of the nodelist. This node receives the frame in the next turn of the loop. */
    void broadcastJoin(Join join);

    /** Sends to one other node. */
    void sendJoin(NodeId target, Join join);

    /** Sends to all other nodes of the nodelist. */
    void broadcastMergeDetect(MergeDetect message);

    /**
     * Sends the nodelist of this node to another one.
     *
     * @param edition its number
     * @param isQuestion whether to ask for a later one instead; then the nodes are left out
     */
    void sendNodelist(NodeId target, ClusterId cluster, long edition, boolean isQuestion);

    /** Sends to one node. If {@code target} is this node, it receives the token in the next turn of the loop. */
    void sendCommitToken(NodeId target, CommitToken token);

    /** Sends on the stream that the beacon names: on the data stream to all nodes, otherwise to {@code peers}. */
    void sendBeacon(NodeSet peers, Beacon beacon);

    /** Sends on the stream that the trial names, as {@link #sendBeacon} does. */
    void sendTrial(NodeSet peers, Trial trial);
}
