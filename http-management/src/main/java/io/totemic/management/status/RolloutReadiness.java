/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.annotation.InternalApi;
import io.totemic.config.NodeConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.StateTypes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a rolling restart may go on from this node to the next. A node first becomes ready when it has all
 * states, and the loss of any other member would leave quorum. It then stays ready while others come and go, or each
 * restart would take all nodes out of their load balancer. Safe from any thread. Source:
 * {@code docs/decisions/0139-ready-for-a-rollout.md}.
 */
@InternalApi
public final class RolloutReadiness {

    private volatile boolean hasBeenReady;

    /**
     * Why a node that is ready in all other respects is not ready for a rollout; empty if it is.
     *
     * @param unopened the states of other members that this node should have, and has not opened yet
     * @param sick the findings of its replicas
     */
    public String obstacle(final ClusterView view, final Set<String> unopened, final List<SickNode> sick) {
        final NodeId self = view.self().nodeId();
        if (!view.verdict().isQuorate()) {
            return "the node has no quorum";
        }
        if (!unopened.isEmpty()) {
            return "the keeper has not opened " + Collections.min(unopened) + " yet";
        }
        final Optional<SickNode> own =
                sick.stream().filter(each -> each.node().equals(self)).findFirst();
        if (own.isPresent()) {
            return own.get().sentence();
        }
        final List<NodeId> absent = view.configured().stream()
                .map(NodeConfig::nodeId)
                .filter(node -> !view.quorum().members().contains(node))
                .toList();
        // A complete cluster is as safe as it can be, even if it is too small to spare a node.
        if (!hasBeenReady && !absent.isEmpty() && !canSpareAnother(view.quorum().explanation(), self)) {
            return "quorum would be lost if another node stopped, because these nodes are absent: " + absent;
        }
        hasBeenReady = true;
        return "";
    }

    private static boolean canSpareAnother(final QuorumExplanation count, final NodeId self) {
        final int most = count.votes().entrySet().stream()
                .filter(member -> !member.getKey().equals(self))
                .mapToInt(Map.Entry::getValue)
                .max()
                .orElse(0);
        return count.totalVotes() - most >= count.quorum();
    }

    /** The states in this directory of groups that a keeper must hold, and of which it has no replica. */
    public static Set<String> unopened(
            final Map<String, List<GroupMember>> directory, final List<Replicas.Status> replicas) {
        final Set<String> groups = directory.entrySet().stream()
                .filter(group -> StateTypes.ofKept(group.getKey()).isPresent()
                        && group.getValue().stream().anyMatch(member -> !member.isProcess()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
        replicas.forEach(replica -> groups.remove(replica.group()));
        return groups;
    }
}
