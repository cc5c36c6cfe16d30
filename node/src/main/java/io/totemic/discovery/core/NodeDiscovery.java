/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumVerdict;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How the nodelist of a cluster follows the answers of DNS. Each node asks at an interval.
 *
 * <ul>
 *   <li>In a quorate ring, one member proposes changes to all: the lowest one, and each other after it if nothing has
 *       changed for two more intervals.
 *   <li>A new node is listed at once, but without a vote, and gets its vote when it is a member. So any number of nodes
 *       can be added, and those that never start take no part in quorum.
 *   <li>A node is removed, or gets another address, when two answers in succession say so and it is not a member.
 *   <li>Without quorum nothing can be agreed on. Each node then follows DNS by itself, so that it knows the addresses
 *       of the nodes with which it could be quorate.
 * </ul>
 *
 * <p>Not thread-safe; called only by its actor.
 */
public final class NodeDiscovery {

    /** Answers for which a member waits for the one before it. */
    private static final int TURN_ANSWERS = 2;

    /** After refusals, proposals are repeated ever more rarely, up to this many answers apart. */
    private static final int PAUSE_MAX_ANSWERS = 30;

    private final NodeId self;
    private final int initialNodes;
    private SortedMap<NodeId, String> previous;
    private SortedMap<NodeId, ListedNode> target = Collections.emptySortedMap();
    private int unchangedAnswers;
    private int pauseAnswers;
    private int pausedAnswers;

    /**
     * The discovery of one node.
     *
     * @param initialNodes how many nodes DNS must list before this one starts for the first time
     */
    public NodeDiscovery(final NodeId self, final int initialNodes) {
        this.self = self;
        this.initialNodes = initialNodes;
    }

    /**
     * Whether this node can start with the nodes of this answer. Alone it would be quorate by itself, beside the
     * cluster that it belongs to.
     *
     * @param knowsCluster whether it has been in a quorate ring before, and remembers the nodes of that
     */
    public boolean canStart(final SortedMap<NodeId, String> answer, final boolean knowsCluster) {
        return answer.containsKey(self) && (knowsCluster || answer.size() >= initialNodes);
    }

    /** The nodelist with which a node starts. */
    public static SortedMap<NodeId, ListedNode> firstNodes(final SortedMap<NodeId, String> answer) {
        final TreeMap<NodeId, ListedNode> nodes = new TreeMap<>();
        answer.forEach((node, address) -> nodes.put(node, new ListedNode(address, 1)));
        return nodes;
    }

    /**
     * An answer of DNS. An empty one changes nothing.
     *
     * @param cluster the state of the running node now
     * @return what is to change; empty for nothing
     */
    public Optional<NodelistChange> onAnswer(final SortedMap<NodeId, String> answer, final ClusterState cluster) {
        if (answer.isEmpty()) {
            return Optional.empty();
        }
        final SortedMap<NodeId, String> before = previous;
        previous = answer;
        if (cluster.quorum() == QuorumVerdict.State.PENDING) {
            return Optional.empty();
        }
        final SortedMap<NodeId, ListedNode> next = nodes(answer, before, cluster);
        if (!cluster.isQuorate()) {
            unchangedAnswers = 0;
            return next.equals(cluster.configured()) ? Optional.empty() : Optional.of(new NodelistChange(next, false));
        }
        final boolean isDone = next.equals(cluster.configured()) && cluster.isAgreed();
        unchangedAnswers = !isDone && next.equals(target) ? unchangedAnswers + 1 : 0;
        target = next;
        return isDone || !isTurn(cluster) ? Optional.empty() : Optional.of(new NodelistChange(next, true));
    }

    private boolean isTurn(final ClusterState cluster) {
        if (pausedAnswers > 0) {
            pausedAnswers--;
            return false;
        }
        return unchangedAnswers >= TURN_ANSWERS * cluster.members().indexOf(self);
    }

    /** The members have refused the last proposal. */
    public void onRefused() {
        pauseAnswers = Math.min(PAUSE_MAX_ANSWERS, 2 * pauseAnswers + 1);
        pausedAnswers = pauseAnswers;
    }

    /** The members have made the last proposal. */
    public void onMade() {
        pauseAnswers = 0;
    }

    private static SortedMap<NodeId, ListedNode> nodes(
            final SortedMap<NodeId, String> answer,
            final SortedMap<NodeId, String> before,
            final ClusterState cluster) {
        final TreeSet<NodeId> all = new TreeSet<>(answer.keySet());
        all.addAll(cluster.configured().keySet());
        final TreeMap<NodeId, ListedNode> nodes = new TreeMap<>();
        for (final NodeId node : all) {
            final ListedNode known = cluster.configured().get(node);
            final String address = answer.get(node);
            if (known == null) {
                nodes.put(node, new ListedNode(address, 0));
            } else if (cluster.members().contains(node)) {
                nodes.put(node, new ListedNode(known.address(), cluster.isQuorate() ? 1 : known.votes()));
            } else if (cluster.isQuorate() && (before == null || !Objects.equals(address, before.get(node)))) {
                nodes.put(node, known);
            } else if (address != null) {
                nodes.put(node, new ListedNode(address, known.votes()));
            }
        }
        return nodes;
    }
}
