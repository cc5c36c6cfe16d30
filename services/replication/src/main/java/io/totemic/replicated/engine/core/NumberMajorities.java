/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;
import java.util.function.Predicate;

/**
 * Counts any nodes against a number: where there is no roster, and for a state that names no nodes. That is a new
 * state, or one that a release before 0.3 has stored.
 *
 * @param replicas number of replicas when all are present
 * @param then that number when the chosen state was last in force
 * @param nextNodes the nodes from this round on; empty if they are not known either
 */
record NumberMajorities(Reports reports, int replicas, int then, NodeSet nextNodes) implements Majorities {
    @Override
    public boolean isMajority(final Predicate<Report> which) {
        return reports.nodesWhere(which).size() > replicas / 2;
    }

    @Override
    public boolean isEverybody() {
        return reports.present().size() >= replicas && nextNodes.isSubsetOf(reports.present());
    }

    @Override
    public boolean hasAllThatWasConfirmed() {
        // The cluster may have shrunk or grown since the chosen state was in force: both majorities matter.
        final int all = Math.max(replicas, then);
        final int counting = reports.nodesWhere(Report::counts).size();
        if (counting > all / 2 && (all - counting <= then / 2 || nodesOfChosenEpoch(Report::counts) > then / 2)) {
            return true;
        }
        final int present = reports.present().size();
        return present >= all
                && (present - reports.nodesWhere(Report::isIntact).size() <= then / 2
                        || (reports.areOthersNew() && nodesOfChosenEpoch(Report::isIntact) > then / 2));
    }

    private int nodesOfChosenEpoch(final Predicate<Report> which) {
        final long epoch = reports.chosen().epoch();
        return reports.nodesWhere(which.and(report -> report.version().epoch() == epoch))
                .size();
    }

    @Override
    public ReplicaSet next(final boolean isNewLife) {
        return nextNodes.isEmpty() ? ReplicaSet.NONE : ReplicaSet.NONE.changingTo(nextNodes);
    }
}
