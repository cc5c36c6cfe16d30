/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.List;

/**
 * The members that are about to leave. They leave one after the other, in the order in which they have announced it.
 */
final class Departures {

    private final List<GroupMember> leaving = new ArrayList<>();
    private boolean isDeparting;

    /** This replica itself is about to leave. */
    void onDeparting() {
        isDeparting = true;
    }

    boolean isDeparting() {
        return isDeparting;
    }

    /** This member is about to leave. */
    void onSaid(final GroupMember member) {
        if (!leaving.contains(member)) {
            leaving.add(member);
        }
    }

    /** Only these members are still present. */
    void retain(final List<GroupMember> members) {
        leaving.retainAll(members);
    }

    /**
     * Whether more than half of the other replicas remain when {@code member} has left, and all that announced their
     * departure before it.
     *
     * @param replicas number of replicas when all are present
     */
    boolean mayGo(final GroupMember member, final List<GroupMember> members, final int replicas) {
        final int turn = leaving.indexOf(member);
        if (turn < 0) {
            return false;
        }
        final List<GroupMember> gone = leaving.subList(0, turn + 1);
        final NodeSet staying = NodeSet.copyOf(members.stream()
                .filter(each -> !gone.contains(each))
                .map(GroupMember::node)
                .toList());
        return 2 * staying.size() > replicas - 1 || replicas <= 1;
    }
}
