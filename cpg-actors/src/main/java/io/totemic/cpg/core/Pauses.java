/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import java.util.HashMap;
import java.util.Map;

/**
 * The members, on any node, that are behind, and whose groups are paused until they have caught up. A pause only delays
 * senders, so the nodes need not agree on it.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class Pauses {

    private final Map<String, Map<GroupMember, Lag>> behind = new HashMap<>();

    /** How far the member is behind now. */
    void set(final String group, final GroupMember member, final Lag lag) {
        if (lag != Lag.NONE) {
            behind.computeIfAbsent(group, paused -> new HashMap<>()).put(member, lag);
        } else if (behind.containsKey(group)
                && behind.get(group).remove(member) != null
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
     * Whether the rest of a large message of {@code sender} waits. One that is behind itself goes on: it may be a
     * program that reads only after it has sent.
     */
    boolean holdsChunks(final LocalMember sender) {
        return sender.lag == Lag.NONE && isPaused(sender.group);
    }

    /** Whether new messages of {@code sender} wait. */
    boolean holds(final LocalMember sender) {
        if (behind.isEmpty() || !isPaused(sender.group)) {
            return false;
        }
        return sender.lag == Lag.NONE
                || behind.get(sender.group).entrySet().stream()
                        .anyMatch(other ->
                                other.getValue() != Lag.GROUP && !other.getKey().equals(sender.member));
    }

    boolean isPaused(final String group) {
        return behind.containsKey(group);
    }
}
