/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

/**
 * Why an operation was not done. It was repeated before, for as long as {@link MapSettings#withTimeout} says, unless
 * that could not have helped.
 */
public enum Reason {
    /**
     * It may have been done, or may still be: the ring changed while it was in progress, and no new one was ready in
     * time. Read the entry to find out.
     */
    UNKNOWN,
    /** Nothing was done: this node has no quorum. */
    NOT_QUORATE,
    /** Nothing was done: the replicas are still agreeing on the state, or too many operations are waiting. */
    NOT_READY,
    /**
     * Nothing was done: there is quorum, but an absent node may have a more recent state, or all nodes have lost it. It
     * ends when the absent nodes return, or with {@link io.totemic.Replicas#forceRecovery}.
     */
    FORGOTTEN,
    /**
     * Nothing was done: the map would exceed its limit, or all replicated state together the budget of the smallest
     * node. Writes that do not make the map larger are still possible.
     */
    FULL,
    /**
     * Nothing was done, and never will be: a key or value cannot be encoded or is too large, the write would lose an
     * unknown field, the key has another type than the stored ones, the cluster has no quorum provider, or the map has
     * ended on this node.
     */
    REFUSED
}
