/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import java.util.function.Predicate;

/**
 * The nodes that may still act as holder although they have lost the lock: they were on a ring with this node, and have
 * not had time to notice that it has ended. The caller waits for each of them for the hand-over delay, unless the node
 * has ended.
 *
 * <p>Not thread-safe; called only by the actor of the lock.
 */
public final class Absentees {

    private NodeSet members = NodeSet.EMPTY;
    private NodeSet awaited = NodeSet.EMPTY;
    private boolean isPastAwaited = true;

    /**
     * A new ring was formed.
     *
     * @param isContinued whether the previous ring, of which this node was a member, had quorum. If not, other nodes
     *     may have held the lock meanwhile, and nothing is known of them.
     * @return the nodes to wait for from now on
     */
    public NodeSet onRing(final NodeSet newMembers, final boolean isContinued) {
        final NodeSet gone = members.minus(newMembers);
        members = newMembers;
        if (!isContinued) {
            isPastAwaited = true;
            awaited = NodeSet.EMPTY;
            return NodeSet.EMPTY;
        }
        awaited = awaited.minus(newMembers).plus(gone);
        return gone;
    }

    /** A node of this ring loses its locks, and needs the delay to stop their holders. */
    public void onReplicaAside() {
        isPastAwaited = true;
        RareBranch.TAKEOVER_FROM_A_BLOCKED_REPLICA.reach();
    }

    /** The delay since the loss of {@code node} has expired. */
    public void onWaited(final NodeId node) {
        awaited = awaited.minus(node);
    }

    /**
     * The delay has expired since this node began to be with others on consecutive rings, so no earlier holder can
     * still act.
     */
    public void onPastWaited() {
        isPastAwaited = false;
    }

    /** Whether no other node can still regard itself as the holder. */
    public boolean isSettled(final Predicate<NodeId> hasEnded) {
        if (isPastAwaited) {
            return false;
        }
        for (final NodeId node : awaited) {
            if (!hasEnded.test(node)) {
                return false;
            }
        }
        return true;
    }
}
