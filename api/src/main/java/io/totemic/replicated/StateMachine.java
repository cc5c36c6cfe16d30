/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.protocol.group.GroupMember;
import java.util.SortedSet;

/**
 * What is replicated: a state, and how commands change it. All replicas reach the same state, provided that it depends
 * on nothing else: no clock, no random numbers, no iteration order of a hash map, nothing specific to a node.
 *
 * <p>Called one call at a time. An exception stops the replica: its clients are answered {@code Unknown} with the
 * cause, and its node is not ready.
 *
 * <p>When a durable replica starts, it applies the commands
 * since its last snapshot again, so a new release must do the same with them as the one that stored them.
 *
 * @param <S> the state; must not be modified after it was returned, because other threads read it
 * @param <C> the commands
 * @param <R> the results for clients
 */
public interface StateMachine<S, C, R> {

    /** The state before the first command. */
    S initialState();

    /**
     * Applies a command to the state.
     *
     * @param sender the replica that received the command from a client
     * @param place the place of the command in the order
     */
    Applied<S, R> apply(S state, C command, GroupMember sender, Place place);

    /**
     * Removes from the state what belongs to replicas that are no longer there: all that are not in {@code stayed} have
     * left, died or been restarted, or were in another part while this one continued. Called at the same place of the
     * order at all replicas, after each agreement of the members.
     *
     * @param stayed replicas that were there all the time, or have returned with the state that they had
     */
    default S retain(final S state, final SortedSet<GroupMember> stayed, final Place place) {
        return state;
    }

    /**
     * About the memory that this state needs, which then counts against the budget of the node. Called after each
     * command, so keep the figure in the state instead of counting.
     *
     * @return 0, the default, if the length of the last snapshot is to be taken instead
     */
    default long estimateBytes(final S state) {
        return 0;
    }

    /**
     * The new state and the result.
     *
     * @param state never null
     * @param result sent to the client
     */
    record Applied<S, R>(S state, R result) {}
}
