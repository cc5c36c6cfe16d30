/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which members have confirmed that they have erased a destroyed state. A confirmation is a fact, so it counts on
 * whichever ring it is delivered.
 */
public final class Erasure {

    private final Round round;
    private final Set<GroupMember> unconfirmed;
    private final Set<GroupMember> awaited;

    /** For the members of this round.  */
    Erasure(final Round round, final List<GroupMember> members) {
        this.round = round;
        unconfirmed = new TreeSet<>(members);
        awaited = new TreeSet<>(members);
    }

    /** The members that have not confirmed yet; at first all. */
    public List<GroupMember> members() {
        return List.copyOf(unconfirmed);
    }

    /** What this member sends when it has erased its file and its life, or has failed to. */
    public ReplicaMessage report(final boolean isComplete) {
        return new ReplicaMessage.Erased(round, isComplete);
    }

    /** An event of the group. */
    public void onEvent(final MemberEvent event) {
        if (event instanceof MemberEvent.ConfigurationChanged changed) {
            awaited.retainAll(changed.members());
        } else if (event instanceof MemberEvent.Delivered delivered
                && ReplicaMessage.decode(delivered.payload()) instanceof ReplicaMessage.Erased erased
                && erased.round().equals(round)) {
            awaited.remove(delivered.sender());
            if (erased.isComplete()) {
                unconfirmed.remove(delivered.sender());
            }
        }
    }

    /** Whether each member has reported, or has gone. */
    public boolean isOver() {
        return awaited.isEmpty();
    }

    /** The nodes on which the state may remain. */
    public NodeSet unconfirmed() {
        return NodeSet.copyOf(
                unconfirmed.stream().map(GroupMember::node).distinct().toList());
    }
}
