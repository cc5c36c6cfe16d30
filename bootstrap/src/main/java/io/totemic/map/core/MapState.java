/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The entries of a map, and its time, which is a number of ticks. Immutable: a change copies only the path to its
 * entry.
 *
 * <p>An entry that is to live for n ticks is removed by the tick n + 1 after the one in which it was written. Since
 * replicas send a tick only when a full period has passed since they received the previous one, it lives for at least n
 * periods.
 */
public final class MapState {

    /** A map without entries, before the first tick. */
    public static final MapState EMPTY =
            new MapState(TreePMap.empty(), TreePSet.empty(), TreePSet.empty(), 0, 0, RecentKeys.NONE);

    /**
     * What an entry counts beside its key and value: about the memory that it needs. All builds must have the same
     * number, because it decides whether a map is full.
     */
    static final int ENTRY_BYTES = 200;

    /** The new state and the result of a command. */
    public record Outcome(MapState state, MapResult result) {}

    private record Ending(long tick, Bytes key) implements Comparable<Ending> {
        private static final Comparator<Ending> ORDER =
                Comparator.comparingLong(Ending::tick).thenComparing(Ending::key);

        @Override
        public int compareTo(final Ending other) {
            return ORDER.compare(this, other);
        }
    }

    private final TreePMap<Bytes, Stored> entries;
    private final TreePSet<Ending> endings;
    private final TreePSet<Bytes> owned;
    private final long bytes;
    private final long tick;
    private final RecentKeys recent;

    private MapState(
            final TreePMap<Bytes, Stored> entries,
            final TreePSet<Ending> endings,
            final TreePSet<Bytes> owned,
            final long bytes,
            final long tick,
            final RecentKeys recent) {
        this.entries = entries;
        this.endings = endings;
        this.owned = owned;
        this.bytes = bytes;
        this.tick = tick;
        this.recent = recent;
    }

    /** The state that has these entries at this tick. */
    public static MapState of(final SortedMap<Bytes, Stored> entries, final long tick) {
        TreePSet<Ending> endings = TreePSet.empty();
        TreePSet<Bytes> owned = TreePSet.empty();
        long bytes = 0;
        for (final Map.Entry<Bytes, Stored> entry : entries.entrySet()) {
            final Stored stored = entry.getValue();
            bytes += bytesOf(entry.getKey(), stored);
            if (isTimed(stored)) {
                endings = endings.plus(new Ending(stored.endsAtTick(), entry.getKey()));
            }
            if (stored.owner() != null) {
                owned = owned.plus(entry.getKey());
            }
        }
        return new MapState(TreePMap.fromSortedMap(entries), endings, owned, bytes, tick, RecentKeys.NONE);
    }

    private static long bytesOf(final Bytes key, final Stored stored) {
        return (long) key.length() + stored.value().length() + ENTRY_BYTES;
    }

    /** The entries in the order of their keys. Cannot be modified. */
    public SortedMap<Bytes, Stored> entries() {
        return entries;
    }

    /** Size of the map: keys, values, and a constant for each entry. */
    public long bytes() {
        return bytes;
    }

    /** Length of all keys and values. */
    public long contentBytes() {
        return bytes - (long) ENTRY_BYTES * entries.size();
    }

    /** Number of ticks so far. */
    public long tick() {
        return tick;
    }

    /** Whether time will remove an entry. */
    public boolean isTimed() {
        return !endings.isEmpty();
    }

    /**
     * The keys whose entries have changed since {@code earlier}, an earlier state of the same replica; empty if that
     * was too many changes ago.
     */
    public Optional<SortedSet<Bytes>> changedSince(final MapState earlier) {
        return recent.since(earlier.recent).map(keys -> keys);
    }

    /**
     * Makes all changes or none.
     *
     * @param writer the replica whose client wants the changes
     * @param version the place of the command
     */
    public Outcome write(final MapCommand.Write write, final GroupMember writer, final Place version) {
        final List<Change> changes = write.changes();
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i).condition().kind() == Condition.Kind.ANY) {
                continue;
            }
            final Stored current = entries.get(changes.get(i).key());
            if (!changes.get(i).condition().holdsFor(current)) {
                return new Outcome(this, new MapResult.Unmet(i, current));
            }
        }
        MapState next = this;
        for (final Change change : changes) {
            next = next.with(change, writer, version);
        }
        // A map that is too large already may shrink.
        return next.bytes > write.limitBytes() && next.bytes > bytes
                ? new Outcome(this, new MapResult.Full(next.bytes))
                : new Outcome(next, new MapResult.Written(version));
    }

    private MapState with(final Change change, final GroupMember writer, final Place version) {
        final Stored before = entries.get(change.key());
        final long endsAtTick = change.ticks() == Change.FOR_EVER ? Stored.NEVER : tick + change.ticks() + 1;
        final GroupMember owner = change.isOwned() ? writer : null;
        return switch (change.action()) {
            case PUT -> replace(change.key(), before, new Stored(change.value(), version, endsAtTick, owner));
            case PUT_KEEPING_LIFETIME ->
                replace(
                        change.key(),
                        before,
                        before == null
                                ? new Stored(change.value(), version, endsAtTick, owner)
                                : new Stored(change.value(), version, before.endsAtTick(), before.owner()));
            case REMOVE -> replace(change.key(), before, null);
            case TOUCH ->
                before == null
                        ? this
                        : replace(
                                change.key(), before, new Stored(before.value(), before.version(), endsAtTick, owner));
            case CHECK -> this;
        };
    }

    /** The state with {@code after} instead of {@code before}; null stands for no entry. */
    private MapState replace(final Bytes key, final Stored before, final Stored after) {
        if (before == null && after == null) {
            return this;
        }
        TreePSet<Ending> newEndings = endings;
        TreePSet<Bytes> newOwned = owned;
        long newBytes = bytes;
        if (before != null) {
            newBytes -= bytesOf(key, before);
            newEndings = isTimed(before) ? newEndings.minus(new Ending(before.endsAtTick(), key)) : newEndings;
            newOwned = before.owner() == null ? newOwned : newOwned.minus(key);
        }
        if (after != null) {
            newBytes += bytesOf(key, after);
            newEndings = isTimed(after) ? newEndings.plus(new Ending(after.endsAtTick(), key)) : newEndings;
            newOwned = after.owner() == null ? newOwned : newOwned.plus(key);
        }
        final boolean isVisible =
                before == null || after == null || !before.version().equals(after.version());
        return new MapState(
                after == null ? entries.minus(key) : entries.plus(key, after),
                newEndings,
                newOwned,
                newBytes,
                tick,
                isVisible ? recent.plus(key) : recent);
    }

    private static boolean isTimed(final Stored stored) {
        return stored.endsAtTick() != Stored.NEVER;
    }

    /** The change for replicas that cannot keep a lifetime: with the time that the entry has left, rounded up. */
    public Change withExplicitLifetime(final Change change) {
        if (change.action() != Change.Action.PUT_KEEPING_LIFETIME) {
            return change;
        }
        final Stored before = entries.get(change.key());
        long ticks = change.ticks();
        if (before != null) {
            ticks = isTimed(before) ? Math.max(1, before.endsAtTick() - tick - 1) : Change.FOR_EVER;
        }
        return new Change(
                change.key(),
                change.condition(),
                Change.Action.PUT,
                change.value(),
                ticks,
                before == null ? change.isOwned() : before.owner() != null);
    }

    /** Counts a tick, and removes the entries that end with it. */
    public Outcome tick(final MapCommand.Tick next) {
        if (next.number() != tick + 1) {
            return new Outcome(this, new MapResult.Ticked(false));
        }
        MapState left = new MapState(entries, endings, owned, bytes, next.number(), recent);
        while (!left.endings.isEmpty() && left.endings.first().tick() <= next.number()) {
            final Bytes key = left.endings.first().key();
            left = left.replace(key, left.entries.get(key), null);
        }
        return new Outcome(left, new MapResult.Ticked(true));
    }

    /** Removes the entries that belong to replicas other than these. */
    public MapState retain(final SortedSet<GroupMember> stayed) {
        MapState left = this;
        for (final Bytes key : owned) {
            final Stored stored = entries.get(key);
            if (!stayed.contains(stored.owner())) {
                left = left.replace(key, stored, null);
            }
        }
        return left;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof MapState state && tick == state.tick && entries.equals(state.entries);
    }

    @Override
    public int hashCode() {
        return Objects.hash(tick, entries);
    }

    @Override
    public String toString() {
        return entries.size() + " entries with " + bytes + " bytes at tick " + tick;
    }
}
