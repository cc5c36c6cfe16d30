/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockEngine;
import io.totemic.map.MapStore;
import io.totemic.queue.QueueStore;
import io.totemic.replicated.StateKind;
import io.totemic.topic.TopicStore;
import java.util.List;
import java.util.Optional;

/** A replicated state that clients call by its name. */
@InternalApi
public record StateName(StateKind kind, String name) {

    /** The table of all locks that are no elections. */
    public static final StateName LOCKS = new StateName(LockEngine.TABLES, "totemic.default");

    private static final List<StateKind> KINDS =
            List.of(MapStore.KIND, QueueStore.KIND, TopicStore.KIND, Candidate.ELECTIONS);

    /** Reads {@link #path}, or throws {@code IllegalArgumentException}. */
    public static StateName parse(final String path) {
        for (final StateKind kind : KINDS) {
            if (path.startsWith(kind.label() + "/")) {
                final String name = path.substring(kind.label().length() + 1);
                kind.checkedGroupOf(name);
                return new StateName(kind, name);
            }
        }
        Limits.require(
                path.equals(LOCKS.path()), "a state must be locks, map/NAME, queue/NAME, topic/NAME or election/NAME");
        return LOCKS;
    }

    /** As the protocol writes it, such as {@code map/visits}. */
    public String path() {
        return equals(LOCKS) ? "locks" : kind.label() + "/" + name;
    }

    public boolean isTable() {
        return equals(LOCKS) || kind.equals(Candidate.ELECTIONS);
    }

    /** What a token needs to own or change anything in this state. Each key of a lock needs a right of its own. */
    public Optional<Call.Access> toUse() {
        return equals(LOCKS) ? Optional.empty() : Optional.of(new Call.Access(true, name));
    }

    public String group() {
        return kind.groupOf(name);
    }

    @Override
    public String toString() {
        return equals(LOCKS) ? "the lock table" : kind.noun() + " " + name;
    }
}
