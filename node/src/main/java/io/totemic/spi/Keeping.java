/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** What the keeper of a node and its replicas tell each other. Empty on other nodes. Safe from any thread. */
public final class Keeping {

    /** The group of all keepers. It carries no messages. */
    public static final String KEEPERS = "totemic.keepers";

    /** The group of the daemons that keep nothing although their ring has replicas. It carries no messages. */
    public static final String VOTERS = "totemic.voters";

    /** What one replica reports to the keeper that has opened it. */
    public static final class Note {
        private volatile boolean isUsed;
        private volatile boolean isNew;
        private volatile boolean hasNoLocks;
        private volatile List<GroupMember> erasers = List.of();

        private Note() {}

        /** A command was applied, or a client has asked for the state. */
        public void onUse() {
            isUsed = true;
        }

        /** Updates the two cases in which nothing would be lost if all replicas ended. */
        public void onContent(final boolean isNowNew, final boolean isTableWithoutLocks) {
            isNew = isNowNew;
            hasNoLocks = isTableWithoutLocks;
        }

        /** Whether the state has never begun. */
        public boolean isNew() {
            return isNew;
        }

        /** Whether the state was used since the last call. */
        public boolean takeUse() {
            final boolean wasUsed = isUsed;
            if (wasUsed) {
                isUsed = false;
            }
            return wasUsed;
        }

        /** Whether the state is known to have no content. */
        public boolean isBlank() {
            return isNew || hasNoLocks;
        }

        /** The state was destroyed, and these members stay in its group only until they have erased it. */
        public void onDestroyed(final List<GroupMember> members) {
            erasers = List.copyOf(members);
        }

        /** Empty unless the state was destroyed. */
        public List<GroupMember> erasers() {
            return erasers;
        }
    }

    private final Map<String, Note> notes = new ConcurrentHashMap<>();
    private volatile NodeSet keepers = NodeSet.EMPTY;
    private volatile Map<String, String> missing = Map.of();

    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    Keeping() {}

    /** This node is a keeper from now on. */
    public void begin() {
        missing = Map.of(KEEPERS, "the keeper is looking for its states");
        begun.complete(null);
    }

    /** Completes if this node becomes a keeper. */
    public CompletionStage<Void> whenBegun() {
        return begun;
    }

    /** Makes the next replica of this group that of a keeper. */
    public Note add(final String group) {
        final Note note = new Note();
        notes.put(group, note);
        return note;
    }

    /** Undoes {@link #add}. */
    public void remove(final String group) {
        notes.remove(group);
    }

    /** Empty unless a keeper has opened this group. */
    public Optional<Note> noteOf(final String group) {
        return Optional.ofNullable(notes.get(group));
    }

    /** Updates which nodes of the ring are keepers. */
    public void keepers(final NodeSet now) {
        keepers = now;
    }

    /** Whether this node is a keeper that has found its states. */
    public boolean isKeeper() {
        return !keepers.isEmpty();
    }

    public NodeSet keepers() {
        return keepers;
    }

    /** Updates which groups the keeper should have and has not, each with the reason. They count as not serving. */
    public void missing(final Map<String, String> now) {
        missing = Map.copyOf(now);
    }

    Map<String, String> missing() {
        return missing;
    }

    /** The nodes that have a member in this group of a directory. */
    public static NodeSet nodesIn(final String group, final Map<String, List<GroupMember>> directory) {
        return NodeSet.copyOf(directory.getOrDefault(group, List.of()).stream()
                .map(GroupMember::node)
                .distinct()
                .toList());
    }
}
