/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.group.GroupMember;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The members, on any node, that are behind, and whose groups are paused until they have caught up. A pause only delays
 * senders, so the nodes need not agree on it.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class Pauses {

    private final Map<String, Set<GroupMember>> behind = new HashMap<>();

    /** The member is behind, or no longer. */
    void set(final String group, final GroupMember member, final boolean isBehind) {
        if (isBehind) {
            behind.computeIfAbsent(group, paused -> new HashSet<>()).add(member);
        } else if (behind.containsKey(group)
                && behind.get(group).remove(member)
                && behind.get(group).isEmpty()) {
            behind.remove(group);
        }
    }

    /** On a new ring, each node says again who is behind. Returns whether a group was paused. */
    boolean clear() {
        final boolean wasPaused = !behind.isEmpty();
        behind.clear();
        return wasPaused;
    }

    /**
     * Whether the messages of {@code sender} wait. One that is behind itself may send: it may be a program that reads
     * only after it has sent.
     */
    boolean holds(final LocalMember sender) {
        return !behind.isEmpty() && sender.lag == Lag.NONE && isPaused(sender.group);
    }

    boolean isPaused(final String group) {
        return behind.containsKey(group);
    }
}
