/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The last quorum decision, as it is reported to clients. While a new ring is being formed nothing is reported, and the
 * previous decision remains valid.
 */
public final class QuorumNews {

    private final Function<RingId, Map<NodeId, Integer>> joinCounts;
    private QuorumStatus last;
    private QuorumStatus before;
    private Map<NodeId, Integer> lastJoins = Map.of();
    private NodeSet stayed = NodeSet.EMPTY;

    /** For a user that does not care who has been away between two decisions. */
    public QuorumNews() {
        this(ring -> Map.of());
    }

    /** {@code joinCounts} tells for a ring how often each node had joined by then. */
    public QuorumNews(final Function<RingId, Map<NodeId, Integer>> joinCounts) {
        this.joinCounts = joinCounts;
    }

    /** Receives a quorum status. Returns whether it contains a decision. */
    public boolean take(final QuorumStatus status) {
        if (status.verdict().state() == QuorumVerdict.State.PENDING || status.ringId() == null) {
            return false;
        }
        before = last;
        last = status;
        final Map<NodeId, Integer> joins = isNewRing() ? joinCounts.apply(status.ringId()) : lastJoins;
        if (before != null) {
            stayed = NodeSet.copyOf(before.members().and(last.members()).asList().stream()
                    .filter(node -> Objects.equals(joins.get(node), lastJoins.get(node)))
                    .toList());
        }
        lastJoins = joins;
        return true;
    }

    /** Whether there has been no decision yet. */
    public boolean isEmpty() {
        return last == null;
    }

    /** The last decision. */
    public QuorumStatus status() {
        return last;
    }

    /** Whether the node has quorum according to the last decision. */
    public boolean isQuorate() {
        return last.verdict().isQuorate();
    }

    /** Whether there is a quorum provider, which counts votes. */
    public boolean isCounted() {
        return last.explanation().rule() != QuorumExplanation.Rule.NO_PROVIDER;
    }

    /** Whether the last decision is the first on its ring. */
    public boolean isNewRing() {
        return before == null || !last.ringId().equals(before.ringId());
    }

    /** Whether the last decision differs from the one before, or was made on another ring. */
    public boolean isChanged() {
        return isNewRing() || last.verdict().isQuorate() != before.verdict().isQuorate();
    }

    /** Whether the number of expected votes has changed. */
    public boolean isExpectationChanged() {
        return before != null
                && last.verdict().expectedVotes() != before.verdict().expectedVotes();
    }

    /** The nodes on the last ring that have not been here since the one before; none on the first ring. */
    public NodeSet joined() {
        return before == null ? NodeSet.EMPTY : last.members().minus(stayed);
    }

    /**
     * The nodes that were on the previous ring and have gone since. One that is back already has also joined: dlm then
     * renews its connection.
     */
    public NodeSet left() {
        return before == null ? NodeSet.EMPTY : before.members().minus(stayed);
    }
}
