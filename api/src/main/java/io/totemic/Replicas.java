/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.budget.BudgetUse;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The replicas of maps, locks, singletons and state machines on one node: whether they serve, and how an operator makes
 * them continue after a loss. {@link TotemicNode#replicas()} returns them.
 *
 * <p>Safe from any thread.
 */
public final class Replicas {

    /**
     * The status of one replica.
     *
     * @param group the group of the replicas; for locks it begins with {@code totemic.lock/}
     * @param isServing whether this replica executes commands. Also true while a new state waits for running nodes
     *     to open it, as in a rolling deploy
     * @param reason why it executes no commands; empty if it does
     */
    public record Status(String group, boolean isServing, String reason) {}

    /** Where a node keeps what this class tells. */
    @InternalApi
    public interface Source {
        List<Status> status();

        BudgetUse budgetUse();

        CompletionStage<Boolean> forceRecovery(String group);
    }

    private final Source source;

    @InternalApi
    public Replicas(final Source source) {
        this.source = source;
    }

    /** The status of all replicas, sorted by group. */
    public List<Status> status() {
        return source.status();
    }

    /** Whether all replicas serve; true if there are none. */
    public boolean areServing() {
        return status().stream().allMatch(Status::isServing);
    }

    /** How much of the budget for all replicated state is in use. */
    public BudgetUse budget() {
        return source.budgetUse();
    }

    /**
     * Called on behalf of an operator: all replicas of {@code group} in the cluster continue with the most recent state
     * that any replica on a present node has, or with the initial state if none has any. <b>State that only absent
     * replicas know is lost.</b>
     *
     * @return whether the replicas were waiting for this call; also false if this node has no replica of the group
     */
    public CompletionStage<Boolean> forceRecovery(final String group) {
        return source.forceRecovery(group);
    }

    @InternalApi
    public Source source() {
        return source;
    }
}
