/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.Replicas;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** What the keeper of a node and its replicas tell each other. Safe from any thread. */
public final class Keeping {

    /** The group of the daemons that are keepers. It carries no messages. */
    public static final String KEEPERS = "totemic.keepers";

    /** The group of the daemons that keep nothing although their ring has replicas. It carries no messages. */
    public static final String VOTERS = "totemic.voters";

    /** Where a keeper runs. */
    public enum Host {
        /** The node holds only what its application opens. */
        NONE,
        DAEMON,
        /** The keeper holds the states that the application on its node does not have open. */
        APPLICATION
    }

    /** The members of a group that are about to leave it, as they were on this ring. */
    public record Leavers(RingId ring, List<GroupMember> members) {
        public Leavers {
            members = List.copyOf(members);
        }
    }

    /** What one replica reports to the keeper that has opened it. */
    public static final class Note {
        private final Runnable wake;
        private final Runnable onChanged;
        private final CompletableFuture<Void> adopted = new CompletableFuture<>();
        private final CompletableFuture<Void> asked = new CompletableFuture<>();
        private volatile boolean isUsed;
        private volatile boolean isServing;
        private volatile boolean isNew;
        private volatile boolean hasNoLocks;
        private volatile boolean isRead;
        private volatile boolean isTakenOver;
        private volatile boolean isDestroyed;
        private volatile boolean isUnneeded;

        private Note(final Runnable wake, final Runnable onChanged) {
            this.wake = wake;
            this.onChanged = onChanged;
        }

        /** A command was applied, or a client has asked for the state. */
        public void onUse() {
            if (!isUsed) {
                isUsed = true;
                onChanged.run();
            }
        }

        /** A client wants the state, or it is on the disk, so the keeper does not merely follow other nodes. */
        public void onAsked() {
            asked.complete(null);
        }

        public CompletionStage<Void> whenAsked() {
            return asked;
        }

        public boolean isAsked() {
            return asked.isDone();
        }

        /** Updates whether the replica serves, and the two cases in which nothing would be lost if all ended. */
        public void onContent(final boolean isNowServing, final boolean isNowNew, final boolean isTableWithoutLocks) {
            if (isServing != isNowServing || isNew != isNowNew || hasNoLocks != isTableWithoutLocks) {
                isServing = isNowServing;
                isNew = isNowNew;
                hasNoLocks = isTableWithoutLocks;
                onChanged.run();
            }
        }

        public boolean isServing() {
            return isServing;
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

        /** The replica has read its file, or has failed to. From now on the budget knows the size of the state. */
        public void onRead() {
            isRead = true;
        }

        public boolean isRead() {
            return isRead;
        }

        public void onDestroyed() {
            isDestroyed = true;
            onChanged.run();
        }

        public boolean isDestroyed() {
            return isDestroyed;
        }

        /** The replica has found that it should not have followed, and wants to be closed. */
        public void onUnneeded() {
            if (!isUnneeded) {
                isUnneeded = true;
                onChanged.run();
                wake.run();
            }
        }

        public boolean isUnneeded() {
            return isUnneeded;
        }

        /** Completes if the application goes on with this replica, which from then on has a say in the settings. */
        public CompletionStage<Void> whenAdopted() {
            return adopted;
        }

        public boolean isAdopted() {
            return adopted.isDone();
        }

        /** Whether the application has adopted this replica, or has replaced it by one with other settings. */
        public boolean isTakenOver() {
            return isTakenOver;
        }
    }

    private final Map<String, Note> notes = new ConcurrentHashMap<>();
    private final Set<String> stored = new ConcurrentSkipListSet<>();
    private final Set<String> declined = new ConcurrentSkipListSet<>();
    private final Map<String, Leavers> leavers = new ConcurrentSkipListMap<>();
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final Set<String> changed = new ConcurrentSkipListSet<>();
    private final AtomicReference<Runnable> onNextChange = new AtomicReference<>();
    private volatile Host host = Host.NONE;
    private volatile ClusterId cluster = ClusterId.NONE;
    private volatile boolean hasHadQuorum;
    private volatile NodeSet keepers = NodeSet.EMPTY;
    private volatile Map<String, Replicas.Status> missing = Map.of();

    Keeping() {}

    /** This node has a keeper from now on. */
    public void begin(final Host where) {
        host = where;
        missing(List.of(new Replicas.Status(KEEPERS, false, "the keeper is looking for its states")));
        begun.complete(null);
    }

    public Host host() {
        return host;
    }

    /** Completes if this node gets a keeper. */
    public CompletionStage<Void> whenBegun() {
        return begun;
    }

    /** The keeper must look at this group again. It looks at no others, so that an idle state costs it nothing. */
    public void onChanged(final String group) {
        if (host != Host.NONE) {
            changed.add(group);
            Optional.ofNullable(onNextChange.getAndSet(null)).ifPresent(Runnable::run);
        }
    }

    /** What {@link #onChanged} was told since the last call. {@code onNext} runs once, when there is more. */
    public SortedSet<String> takeChanged(final Runnable onNext) {
        onNextChange.set(onNext);
        final SortedSet<String> taken = new TreeSet<>(changed);
        taken.forEach(changed::remove);
        return taken;
    }

    /** Makes the next replica of this group that of a keeper. {@code wake} runs when the keeper should look at it. */
    public Note add(final String group, final Runnable wake) {
        final Note note = new Note(wake, () -> onChanged(group));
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

    /** The application goes on with the keeper's replica of this group, if there is one, or else replaces it. */
    void onTakenOver(final String group, final boolean isAdopted) {
        final Note note = notes.remove(group);
        if (note != null) {
            note.isTakenOver = true;
            onChanged(group);
            if (isAdopted) {
                note.adopted.complete(null);
            }
        }
    }

    /** This node has a file of this state, or is about to write one. */
    public void onStored(final String group) {
        if (host != Host.NONE) {
            stored.add(group);
            onChanged(group);
        }
    }

    /** A live view of the states that are on the disk. */
    public Set<String> stored() {
        return Collections.unmodifiableSet(stored);
    }

    /** This state is destroyed or was never wanted, and these members of its group are about to leave. */
    public void onGone(final String group, final Leavers members) {
        if (host != Host.NONE) {
            leavers.put(group, members);
            stored.remove(group);
            onChanged(group);
        }
    }

    /** What {@link #onGone} was told since the last call. */
    public SortedMap<String, Leavers> takeLeavers() {
        final SortedMap<String, Leavers> taken = new TreeMap<>(leavers);
        taken.forEach(leavers::remove);
        return taken;
    }

    /** Updates whether the keeper beside an application is not to follow this state in memory. */
    public void setDeclined(final String group, final boolean isDeclined) {
        if ((isDeclined && host == Host.APPLICATION) ? declined.add(group) : declined.remove(group)) {
            onChanged(group);
        }
    }

    public boolean isDeclined(final String group) {
        return declined.contains(group);
    }

    /** The ring has quorum, and this identity; {@link ClusterId#NONE} while its members disagree. */
    public void onQuorum(final ClusterId now) {
        cluster = now.isKnown() ? now : cluster;
        hasHadQuorum = true;
    }

    public boolean hasHadQuorum() {
        return hasHadQuorum;
    }

    /** The cluster whose states the keeper holds. Its clients create theirs again in another one. */
    public ClusterId cluster() {
        return cluster;
    }

    /** Updates which daemons of the ring are keepers. */
    public void keepers(final NodeSet now) {
        keepers = now;
    }

    /** Whether this node is a daemon with a keeper that has found its states. */
    public boolean isKeeper() {
        return host == Host.DAEMON && !keepers.isEmpty();
    }

    public NodeSet keepers() {
        return keepers;
    }

    /** Updates which groups the keeper should have and has not. */
    public void missing(final List<Replicas.Status> now) {
        missing = now.stream().collect(Collectors.toUnmodifiableMap(Replicas.Status::group, status -> status));
    }

    Map<String, Replicas.Status> missing() {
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
