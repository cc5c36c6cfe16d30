/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.DoNotImplement;
import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * votequorum as the users of a node see it.
 *
 * <p>Safe from any thread; no future is completed on the ring loop. A request to a node that has terminated fails with
 * {@code IllegalStateException}.
 */
@DoNotImplement
public interface Quorum {

    /**
     * The quorum lease of this node, which says how long quorum may be relied on without hearing from another node. The
     * same object each time; it can be read by any thread.
     */
    CompletionStage<QuorumLease> lease();

    /** The current quorum decision and the reason for it. */
    CompletionStage<QuorumStatus> status();

    /** Sends the current quorum decision to {@code subscriber}, and each change of it until the subscriber stops. */
    CompletionStage<Done> subscribe(ActorRef<VerdictChanged> subscriber);

    /**
     * Changes the expected votes of the complete cluster at all members, like {@code corosync-quorumtool -e}. Refused
     * if more votes than that are present, or if quorum would be lost.
     *
     * @param votes 1..1000000000
     */
    CompletionStage<VoteChange> setExpectedVotes(int votes);

    /**
     * Changes the votes of a node at all members, like {@code corosync-quorumtool -v}. Refused if quorum would then
     * require more votes than are present. A node forgets these votes when it restarts, so locks still need a majority
     * by the nodelist, unless a part without that majority has made the call.
     *
     * @param votes 0..1000000
     */
    CompletionStage<VoteChange> setVotes(NodeId node, int votes);

    /**
     * Stops waiting for all nodes ({@code wait_for_all}), until quorum is lost again. It also lets a new cluster that
     * has quorum grant its first lock although nodes are absent. Call it for that only if those nodes have never run.
     */
    CompletionStage<VoteChange> cancelWaitForAll();

    /**
     * Applies a configuration that was read again to votequorum: nodes, votes, {@code expected_votes}, the options and
     * the device. The rest of the node, such as the links to its peers, remains unchanged. Must be called on each node:
     * nodes, votes and options change when all members of a quorate ring want the same ones. Completes when the others
     * have been told.
     *
     * <p>Fails with {@code IllegalArgumentException} if a running node cannot apply the change.
     */
    CompletionStage<Done> reload(ClusterConfig config);

    /**
     * The quorum decision in each part if the configuration were split into {@code parts}, as far as this node knows.
     * Changes nothing. Empty while no configuration is synchronised, or without a quorum provider.
     *
     * <p>Fails with {@code IllegalArgumentException} if a part is empty or a node is in two parts.
     */
    CompletionStage<List<PartitionForecast>> whatIf(List<NodeSet> parts);
}
