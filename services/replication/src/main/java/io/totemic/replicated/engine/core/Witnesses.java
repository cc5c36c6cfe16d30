/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import java.util.function.Predicate;

/**
 * The nodes that can testify that no other state has been in force since that of this replica was, whether they have a
 * replica or not: they have been on every ring with it.
 *
 * <p>Another state can have been in force meanwhile only on a quorate ring without these nodes. While they are a
 * majority there was none, because any two quorate rings share a node. So this replica has the most recent state, even
 * if all other replicas have lost theirs.
 */
final class Witnesses {

    private NodeSet nodes = NodeSet.EMPTY;
    private RingId ringId;
    private int leastVotes;
    /** Null if the last round had no roster. */
    private Predicate<NodeSet> isMajority;

    /** The state is in force on this ring, so all its nodes can testify. */
    void onInForce(final GroupConfiguration configuration) {
        nodes = configuration.nodes();
        ringId = configuration.ringId();
    }

    /** Which nodes are enough from now on; null for more than half of the expected votes. */
    void countBy(final Predicate<NodeSet> rule) {
        isMajority = rule;
    }

    /** A minority of these expected votes is never enough, even if an operator lowers them to give it quorum. */
    void insistOn(final QuorumVerdict verdict) {
        leastVotes = verdict.expectedVotes();
    }

    /** Another state is in force on the ring of this replica. */
    void forget() {
        nodes = NodeSet.EMPTY;
    }

    /**
     * A regular configuration was delivered. Nodes that did not move to it together with this one may have been on
     * another ring. If enough witnesses remain, no other state has been in force until now, and from here on all nodes
     * of this ring can testify.
     */
    void onConfiguration(final GroupConfiguration configuration) {
        if (!configuration.ringId().equals(ringId)) {
            nodes = nodes.and(configuration.transitionalSet());
            ringId = configuration.ringId();
        }
        if (areEnough(configuration.verdict())) {
            nodes = configuration.nodes();
        } else if (isMajority != null) {
            // Later votes must not make them enough.
            forget();
        }
    }

    /** Whether no other state can have been in force meanwhile. */
    boolean areEnough(final QuorumVerdict verdict) {
        if (isMajority != null) {
            return isMajority.test(nodes);
        }
        return nodes.size() > Math.max(verdict.expectedVotes(), leastVotes) / 2;
    }
}
