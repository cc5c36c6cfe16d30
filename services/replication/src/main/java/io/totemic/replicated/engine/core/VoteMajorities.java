/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import java.util.function.Predicate;

/**
 * For a state that begins anew wherever there is quorum, as locks do. Only nodes with most of the votes can show that
 * it has not, however many they are.
 */
record VoteMajorities(Reports reports, AgreedRoster roster) implements Majorities {
    @Override
    public boolean isMajority(final Predicate<Report> which) {
        return roster.isMajority(
                reports.nodesWhere(which.and(report -> report.counting().hasSameVotes())));
    }

    @Override
    public boolean isEverybody() {
        return roster.nodes().isSubsetOf(reports.present());
    }

    @Override
    public boolean hasAllThatWasConfirmed() {
        return false;
    }

    @Override
    public ReplicaSet next(final boolean isNewLife) {
        return ReplicaSet.NONE;
    }
}
