/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.NodeSet;
import java.util.function.Predicate;

/**
 * Counts the nodes that held the chosen state, whatever votes they have.
 *
 * @param listed the nodes of the roster
 * @param then those of the chosen state
 * @param wanted those that are to hold it from now on
 */
record NodeMajorities(Reports reports, NodeSet listed, ReplicaSet then, NodeSet wanted, boolean isDurable)
        implements Majorities {
    /** The nodes that are to hold the state; empty if that cannot be known yet. */
    static NodeSet wanted(final Reports reports, final AgreedRoster roster, final int replicas) {
        final NodeSet present = reports.present().and(roster.nodes());
        final NodeSet before = reports.chosenSet().nodes().and(roster.nodes());
        if (replicas > 0) {
            if (present.size() >= replicas) {
                return present;
            }
            return before.isEmpty() ? before : before.plus(present);
        }
        // By an operator, or by last_man_standing.
        final boolean areSomeGivenUp = roster.expectedVotes() < roster.votesOf(roster.nodes());
        if (areSomeGivenUp && roster.votesOf(present) >= roster.expectedVotes()) {
            return present;
        }
        if (before.isEmpty()) {
            return roster.nodes();
        }
        if (areSomeGivenUp) {
            return before.plus(present);
        }
        // A node without a vote counts once it has come: DNS lists nodes that may never start.
        return NodeSet.copyOf(roster.nodes().asList().stream()
                        .filter(node -> roster.votes().get(node) > 0)
                        .toList())
                .plus(before)
                .plus(present);
    }

    @Override
    public boolean isMajority(final Predicate<Report> which) {
        return then.isMajority(reports.nodesWhere(which));
    }

    @Override
    public boolean isEverybody() {
        return wanted.isSubsetOf(reports.present());
    }

    @Override
    public boolean hasAllThatWasConfirmed() {
        if (then.isMajority(reports.nodesWhere(Report::counts))) {
            return true;
        }
        // Half of the disks have all that most have confirmed. The other half must be unable to continue as well.
        final NodeSet intact = reports.nodesWhere(Report::isIntact);
        final boolean wasChangeInterrupted =
                reports.areOthersNew() && then.nodes().isSubsetOf(reports.present());
        return isEverybody()
                && then.allNodes().and(listed).isSubsetOf(reports.present())
                && then.sets().stream()
                        .limit(wasChangeInterrupted ? 1 : Long.MAX_VALUE)
                        .allMatch(set -> ReplicaSet.isHalf(intact, set));
    }

    @Override
    public boolean allowsWitnesses() {
        // The disks of the earlier nodes must learn of the next ones.
        return !isDurable || then.sets().stream().allMatch(set -> ReplicaSet.isHalf(reports.present(), set));
    }

    @Override
    public ReplicaSet next(final boolean isNewLife) {
        final ReplicaSet alone = ReplicaSet.NONE.changingTo(wanted);
        if (isNewLife) {
            return alone;
        }
        return isDurable || alone.isMajority(reports.present()) ? then.changingTo(wanted) : then;
    }
}
