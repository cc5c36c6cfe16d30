/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.util.function.Predicate;

/** Which nodes are enough in one round. Source: {@code docs/decisions/0056-replicas-are-nodes.md}. */
sealed interface Majorities permits NodeMajorities, VoteMajorities, NumberMajorities {
    /** Whether the members with such reports are more than half of the replicas of a state in memory. */
    boolean isMajority(Predicate<Report> which);

    /** Whether no replica is absent. */
    boolean isEverybody();

    /** Whether a member has stored whatever was confirmed of a durable state. */
    boolean hasAllThatWasConfirmed();

    /** Whether witnesses can stand in for replicas. */
    default boolean allowsWitnesses() {
        return true;
    }

    /** The nodes of the state from this round on. */
    ReplicaSet next(boolean isNewLife);
}
