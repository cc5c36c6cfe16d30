/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Quorum;
import io.totemic.config.ClusterConfig;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.LeaseValue;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.TieBreaker;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.core.LostRoster;
import io.totemic.quorum.core.NodeMemory;
import io.totemic.quorum.core.QuorumEffect;
import io.totemic.quorum.core.RingTally;
import io.totemic.quorum.core.TallyModes;
import io.totemic.quorum.core.VoteQuorumSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** votequorum on node 1 of a ring of four nodes with a tie-breaker. */
final class PlayedQuorum implements Quorum {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeSet NODES = NodeSet.of(SELF, NodeId.of(2), NodeId.of(3), NodeId.of(4));

    private final RingTally tally =
            new RingTally(settings(SELF), new NodeMemory(Optional.empty(), false, LostRoster.UNKNOWN, 0, () -> false));
    private final LeaseTerm lease = new LeaseTerm(() -> 0);

    PlayedQuorum() {
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        for (final NodeId node : NODES) {
            contributions.put(
                    node,
                    contribution(
                            node.equals(SELF)
                                    ? tally
                                    : new RingTally(
                                            settings(node),
                                            new NodeMemory(
                                                    Optional.empty(), false, LostRoster.UNKNOWN, 0, () -> false))));
        }
        tally.onSynchronised(contributions, new Effects<>());
        lease.publish(new LeaseValue(LeaseValue.NONE.basis(), true, 250_000_000));
    }

    private static VoteQuorumSettings settings(final NodeId node) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        NODES.forEach(each -> votes.put(each, 1));
        final TallyModes modes = new TallyModes(false, false, false, TieBreaker.LOWEST, false, false);
        return new VoteQuorumSettings(node, true, votes, 4, modes, false, 0, Optional.empty(), 0);
    }

    /** What a node that has just started contributes to the synchronisation of its first ring. */
    private static byte[] contribution(final RingTally tally) {
        final Effects<QuorumEffect> effects = new Effects<>();
        tally.onConfiguration(new RegularConfiguration(new RingId(SELF, 4), NODES, NODES, Level.CURRENT), 0, effects);
        final List<byte[]> contributions = new ArrayList<>();
        effects.drainTo(effect -> {
            if (effect instanceof QuorumEffect.Contribute contribute) {
                contributions.add(contribute.contribution());
            }
        });
        return contributions.get(0);
    }

    @Override
    public CompletionStage<QuorumLease> lease() {
        return CompletableFuture.completedFuture(lease.lease());
    }

    @Override
    public CompletionStage<QuorumStatus> status() {
        return CompletableFuture.completedFuture(tally.status());
    }

    @Override
    public CompletionStage<List<PartitionForecast>> whatIf(final List<NodeSet> parts) {
        return CompletableFuture.completedFuture(tally.whatIf(parts));
    }

    @Override
    public CompletionStage<Done> subscribe(final ActorRef<VerdictChanged> subscriber) {
        throw new UnsupportedOperationException("no route subscribes");
    }

    @Override
    public CompletionStage<VoteChange> setExpectedVotes(final int votes) {
        throw new UnsupportedOperationException("no route changes anything");
    }

    @Override
    public CompletionStage<VoteChange> setVotes(final NodeId node, final int votes) {
        throw new UnsupportedOperationException("no route changes anything");
    }

    @Override
    public CompletionStage<Done> reload(final ClusterConfig config) {
        throw new UnsupportedOperationException("no route reloads");
    }

    @Override
    public CompletionStage<VoteChange> cancelWaitForAll() {
        throw new UnsupportedOperationException("no route changes anything");
    }
}
