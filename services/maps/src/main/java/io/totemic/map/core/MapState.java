/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Message;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Span;
import io.totemic.map.data.Spellings;
import io.totemic.map.data.Stored;
import io.totemic.map.data.Sums;
import io.totemic.memory.core.Padding;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Starts;
import io.totemic.replicated.engine.core.Timed;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/**
 * The entries of a map, and its time, which is a number of ticks. Immutable: a change copies only the path to its
 * entry.
 *
 * <p>An entry that is to live for n ticks is removed by the tick n + 1 after the one in which it was written. Replicas
 * propose ticks at such a {@code Pace} that it lives for at least n periods.
 */
public final class MapState implements MapContent, Timed {

    /** A map without entries, before the first tick. */
    public static final MapState EMPTY = new MapState(
            EntryTree.EMPTY,
            TreePSet.empty(),
            TreePSet.empty(),
            0,
            Padding.NONE,
            0,
            Fences.NONE,
            Outbox.EMPTY,
            Notes.of(Spellings.NONE));

    /** What an entry with a lifetime needs more, for its place in an index. */
    private static final int LIFETIME_BYTES = 80;

    /** About the nodes of the tree that a change replaces. */
    private static final int PATH_BYTES = 1_024;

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

    private final EntryTree entries;
    private final TreePSet<Ending> endings;
    private final TreePSet<Bytes> owned;
    private final long bytes;
    private final Padding padding;
    private final long tick;
    private final Fences fences;
    private final Outbox outbox;
    private final Notes notes;

    private MapState(
            final EntryTree entries,
            final TreePSet<Ending> endings,
            final TreePSet<Bytes> owned,
            final long bytes,
            final Padding padding,
            final long tick,
            final Fences fences,
            final Outbox outbox,
            final Notes notes) {
        this.outbox = outbox;
        this.fences = fences;
        this.entries = entries;
        this.endings = endings;
        this.owned = owned;
        this.bytes = bytes;
        this.padding = padding;
        this.tick = tick;
        this.notes = notes;
    }

    /** The state that has these entries at this tick. */
    public static MapState of(final SortedMap<Bytes, Stored> entries, final long tick) {
        TreePSet<Ending> endings = TreePSet.empty();
        TreePSet<Bytes> owned = TreePSet.empty();
        long bytes = 0;
        Padding padding = Padding.NONE;
        for (final Map.Entry<Bytes, Stored> entry : entries.entrySet()) {
            final Stored stored = entry.getValue();
            bytes += bytesOf(entry.getKey(), stored);
            padding = padding.plus(entry.getKey().length()).plus(stored.value().length());
            if (isTimed(stored)) {
                endings = endings.plus(new Ending(stored.endsAtTick(), entry.getKey()));
            }
            if (stored.owner() != null) {
                owned = owned.plus(entry.getKey());
            }
        }
        return new MapState(
                EntryTree.of(entries), endings, owned, bytes, padding, tick, Fences.NONE, Outbox.EMPTY, EMPTY.notes);
    }

    /**
     * The same entries, with an index of the keys that are not spelled as this build spells them.
     *
     * @param respell gives the canonical bytes of a stored key, and must not throw
     */
    public MapState indexedBy(final UnaryOperator<Bytes> respell) {
        Spellings index = Spellings.of(respell);
        for (final Bytes key : entries.keySet()) {
            index = index.plus(key, false, entries);
        }
        return with(Notes.of(index));
    }

    private MapState with(final Notes newNotes) {
        return new MapState(entries, endings, owned, bytes, padding, tick, fences, outbox, newNotes);
    }

    /** The same entries behind these fences. */
    public MapState with(final Fences other) {
        return new MapState(entries, endings, owned, bytes, padding, tick, other, outbox, notes);
    }

    /** The same entries with these messages. */
    public MapState with(final Outbox other) {
        return new MapState(entries, endings, owned, bytes, padding, tick, fences, other, notes);
    }

    public Outbox outbox() {
        return outbox;
    }

    /** The highest fencing tokens that calls have carried. */
    public Fences fences() {
        return fences;
    }

    private static long bytesOf(final Bytes key, final Stored stored) {
        return (long) key.length() + stored.value().length() + ENTRY_BYTES;
    }

    private static long paddedBytesOf(final Bytes key, final Stored stored) {
        final Padding wasted =
                Padding.NONE.plus(key.length()).plus(stored.value().length());
        return bytesOf(key, stored) + Math.max(wasted.inSmallRegions(), wasted.inLargeRegions());
    }

    /** Grows by the memory that each change frees, unless somebody keeps an earlier state of this replica. */
    public long droppedBytes() {
        return notes.droppedBytes();
    }

    /** The entries in the order of their keys. Cannot be modified. */
    @Override
    public SortedMap<Bytes, Stored> entries() {
        return entries;
    }

    /** Size of the map: keys, values, and a constant for each entry, each fence and each waiting message. */
    @Override
    public long bytes() {
        return bytes + fences.bytes() + outbox.bytes();
    }

    /** About the memory that the map needs. */
    public long heapBytes() {
        return bytes()
                + (long) LIFETIME_BYTES * (endings.size() + owned.size())
                + notes.removals().heapBytes();
    }

    /** What its long keys and values waste beside {@link #heapBytes}. */
    public Padding padding() {
        return padding;
    }

    /** Length of all keys and values. */
    public long contentBytes() {
        return bytes - (long) ENTRY_BYTES * entries.size();
    }

    @Override
    public long tick() {
        return tick;
    }

    /** Whether time will remove an entry. */
    @Override
    public boolean isTimed() {
        return !endings.isEmpty();
    }

    @Override
    public long nextEnd() {
        return endings.first().tick();
    }

    /**
     * The keys whose entries have changed since {@code earlier}, an earlier state of the same replica; empty if that
     * was too many changes ago.
     */
    @Override
    public Optional<SortedSet<Bytes>> changedSince(final MapContent before) {
        if (!(before instanceof MapState earlier)) {
            return Optional.empty();
        }
        final long changes = notes.recent().count() - earlier.notes.recent().count();
        return notes.recent()
                .since(earlier.notes.recent())
                .<SortedSet<Bytes>>map(keys -> keys)
                .or(() -> changes > 0 && changes <= RecentKeys.KEPT
                        ? Optional.of(differencesFrom(earlier))
                        : Optional.empty());
    }

    /** For a map that is too small to keep the keys of all its last changes. */
    private SortedSet<Bytes> differencesFrom(final MapState earlier) {
        final TreeSet<Bytes> keys = new TreeSet<>();
        entries.forEach((key, stored) -> {
            final Stored before = earlier.entries.get(key);
            if (before == null || !before.version().equals(stored.version())) {
                keys.add(key);
            }
        });
        earlier.entries.keySet().stream()
                .filter(key -> !entries.containsKey(key))
                .forEach(keys::add);
        return keys;
    }

    @Override
    public Optional<Stream<Bytes>> keysChangedAfter(final Place place, final Bytes from) {
        return notes.removals().since(place).map(removed -> {
            final Function<Bytes, Optional<Bytes>> firstFrom = least -> Stream.concat(
                            entries.firstWrittenAfter(place, least).stream(), Stream.ofNullable(removed.ceiling(least)))
                    .min(Comparator.naturalOrder());
            return Stream.iterate(
                            firstFrom.apply(from),
                            Optional::isPresent,
                            key -> key.map(Bytes::next).flatMap(firstFrom))
                    .map(Optional::orElseThrow);
        });
    }

    /** The same entries on a replica that knows of no change up to this place. */
    public MapState beginningAt(final Place place) {
        return with(notes.with(Removals.after(place)));
    }

    /** The keys that have another spelling; none unless {@link #indexedBy} was called. */
    @Override
    public Spellings spellings() {
        return notes.spellings();
    }

    /** The functions that have asked other writers to give way, oldest first. */
    public List<Claim> claims() {
        return notes.claims();
    }

    @Override
    public Starts starts() {
        return notes.starts();
    }

    /**
     * Makes all changes or none.
     *
     * @param writer the replica whose client wants the changes
     * @param version the place of the command
     */
    public Outcome write(final MapCommand.Write write, final GroupMember writer, final Place version) {
        final Fence fence = write.fence();
        if (fence == null) {
            return change(write, writer, version);
        }
        if (!fences.admit(fence, write.testimony())) {
            RareBranch.MAP_REFUSES_STALE_TOKEN.reach();
            return new Outcome(this, new MapResult.Stale(fences.latest(fence, write.testimony())));
        }
        // A caller that finds a condition unmet has read the map, so its token is noted in any case.
        final Outcome outcome =
                with(fences.after(fence, write.testimony(), write.limitBytes())).change(write, writer, version);
        return outcome.state.outgrows(this, write)
                ? new Outcome(this, new MapResult.Full(outcome.state.bytes()))
                : outcome;
    }

    /** A map that is too large already may shrink. */
    private boolean outgrows(final MapState before, final MapCommand.Write write) {
        return bytes() > write.limitBytes() && bytes() > before.bytes();
    }

    private Outcome change(final MapCommand.Write write, final GroupMember writer, final Place version) {
        final List<Change> changes = write.changes();
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i).condition().kind() == Condition.Kind.ANY) {
                continue;
            }
            final Stored current = entries.get(changes.get(i).key());
            if (!changes.get(i).condition().holdsFor(current, writer)) {
                return new Outcome(this, new MapResult.Unmet(i, current));
            }
        }
        final List<RangeCondition> ranges = write.extras().ranges();
        for (int i = 0; i < ranges.size(); i++) {
            if (!entries.meets(ranges.get(i))) {
                return new Outcome(this, new MapResult.RangeChanged(i));
            }
        }
        final List<Message> messages = write.extras().messages();
        MapState next = messages.isEmpty() ? this : with(outbox.plus(messages, write.carrier(), version));
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            if (change.action() == Change.Action.ADD) {
                final OptionalLong sum = Sums.of(next.entries.get(change.key()), change.value());
                if (sum.isEmpty()) {
                    return new Outcome(this, new MapResult.Unmet(i, entries.get(change.key())));
                }
                change = change.withValue(Sums.bytesOf(sum.getAsLong()));
            }
            next = next.with(change, writer, version, write.hints().hasCanonicalKeys());
        }
        if (next.outgrows(this, write)) {
            RareBranch.MAP_FULL.reach();
            return new Outcome(this, new MapResult.Full(next.bytes()));
        }
        return new Outcome(
                next.with(next.notes.afterWrite(write, writer, version, tick)),
                write.hints().wantsFormer() && !changes.isEmpty()
                        ? new MapResult.Written(
                                version, true, entries.get(changes.get(0).key()))
                        : new MapResult.Written(version));
    }

    private MapState with(
            final Change change, final GroupMember writer, final Place version, final boolean isCanonical) {
        if (change.action() == Change.Action.REMOVE_PREFIX) {
            return withoutPrefix(change.key(), version);
        }
        final EntryTree.Slot slot = entries.slotOf(change.key());
        final Stored before = slot.value();
        final long endsAtTick = change.ticks() == Change.FOR_EVER ? Stored.NEVER : tick + change.ticks() + 1;
        final GroupMember owner = change.isOwned() ? writer : null;
        final Stored after = switch (change.action()) {
            case PUT -> new Stored(change.value(), version, endsAtTick, owner);
            case PUT_KEEPING_LIFETIME, ADD ->
                before == null
                        ? new Stored(change.value(), version, endsAtTick, owner)
                        : new Stored(change.value(), version, before.endsAtTick(), before.owner());
            case REMOVE, REMOVE_PREFIX -> null;
            case TOUCH -> before == null ? null : new Stored(before.value(), before.version(), endsAtTick, owner);
            case CHECK -> before;
        };
        return change.action() == Change.Action.CHECK ? this : replace(slot, after, isCanonical, version);
    }

    private MapState withoutPrefix(final Bytes prefix, final Place place) {
        MapState left = this;
        for (final Bytes key : Span.of(prefix).in(entries).keySet()) {
            left = left.replace(left.entries.slotOf(key), null, false, place);
        }
        return left;
    }

    /** Forgets the messages that a recipient has. */
    public Outcome forget(final MapCommand.Delivered delivered, final Place place) {
        return new Outcome(with(outbox.without(delivered.group(), delivered.last())), new MapResult.Written(place));
    }

    /** The state with {@code after} in this slot, by the step at this place; null stands for no entry. */
    private MapState replace(
            final EntryTree.Slot slot, final Stored after, final boolean isCanonical, final Place place) {
        final Bytes key = slot.key();
        final Stored before = slot.value();
        if (before == null && after == null) {
            return this;
        }
        TreePSet<Ending> newEndings = endings;
        TreePSet<Bytes> newOwned = owned;
        long newBytes = bytes;
        Padding newPadding = padding;
        if (before != null) {
            Invariants.check(
                    isIndexed(key, before), "the entry of version %s is missing in an index", before.version());
            newBytes -= bytesOf(key, before);
            newPadding = newPadding.minus(key.length()).minus(before.value().length());
            newEndings = isTimed(before) ? newEndings.minus(new Ending(before.endsAtTick(), key)) : newEndings;
            newOwned = before.owner() == null ? newOwned : newOwned.minus(key);
        }
        if (after != null) {
            newBytes += bytesOf(key, after);
            newPadding = newPadding.plus(key.length()).plus(after.value().length());
            newEndings = isTimed(after) ? newEndings.plus(new Ending(after.endsAtTick(), key)) : newEndings;
            newOwned = after.owner() == null ? newOwned : newOwned.plus(key);
        }
        final boolean isVisible =
                before == null || after == null || !before.version().equals(after.version());
        final EntryTree newEntries = entries.with(slot, after);
        Invariants.check(
                newBytes >= (long) ENTRY_BYTES * newEntries.size() && (newBytes == 0 || !newEntries.isEmpty()),
                "the size of the map does not match its entries");
        Spellings index = notes.spellings();
        if (before == null) {
            // A writer speaks for its own classes. Other spellings show that those may differ from ours.
            index = index.plus(key, isCanonical && index.isEmpty(), newEntries);
        } else if (after == null) {
            index = index.minus(key, newEntries);
        }
        final Notes dropped = notes.afterDropping(PATH_BYTES + (before == null ? 0 : paddedBytesOf(key, before)));
        final Notes noted = after == null ? dropped.with(notes.removals().plus(key, place, newBytes)) : dropped;
        return new MapState(
                newEntries,
                newEndings,
                newOwned,
                newBytes,
                newPadding,
                tick,
                fences,
                outbox,
                isVisible ? noted.afterChange(key, index, newBytes) : noted);
    }

    private boolean isIndexed(final Bytes key, final Stored stored) {
        return (!isTimed(stored) || endings.contains(new Ending(stored.endsAtTick(), key)))
                && (stored.owner() == null || owned.contains(key));
    }

    private static boolean isTimed(final Stored stored) {
        return stored.endsAtTick() != Stored.NEVER;
    }

    /** Counts a tick, and removes the entries that end with it. */
    public Outcome tick(final MapCommand.Tick next, final Place place) {
        if (next.number() != tick + 1) {
            return new Outcome(this, new MapResult.Ticked(false));
        }
        MapState left = new MapState(
                entries, endings, owned, bytes, padding, next.number(), fences, outbox, notes.atTick(next.number()));
        while (!left.endings.isEmpty() && left.endings.first().tick() <= next.number()) {
            final Ending ending = left.endings.first();
            final EntryTree.Slot slot = left.entries.slotOf(ending.key());
            Invariants.check(
                    slot.value() != null && slot.value().endsAtTick() == ending.tick(),
                    "tick %s would remove an entry that does not end then",
                    ending.tick());
            left = left.replace(slot, null, false, place);
        }
        return new Outcome(left, new MapResult.Ticked(true));
    }

    /** Gives the entries the versions that they have in a new life. */
    public MapState renumbered(final UnaryOperator<Place> places) {
        MapState next = with(outbox.renumbered(places));
        for (final Map.Entry<Bytes, Stored> entry : entries.entrySet()) {
            final Stored moved = entry.getValue().renumbered(places);
            if (!moved.version().equals(entry.getValue().version())) {
                next = next.replace(next.entries.slotOf(entry.getKey()), moved, false, moved.version());
            }
        }
        return next;
    }

    /** Removes the entries that belong to replicas other than these, and all claims. */
    public MapState retain(final SortedSet<GroupMember> stayed, final Place place) {
        return with(notes.withoutClaims()).ownedOnlyBy(owner -> stayed.contains(owner), place);
    }

    /** Removes the entries that belong to this guest. */
    public MapState release(final GroupMember guest, final Place place) {
        return ownedOnlyBy(owner -> !owner.equals(guest), place);
    }

    private MapState ownedOnlyBy(final Predicate<GroupMember> stays, final Place place) {
        MapState left = this;
        for (final Bytes key : owned) {
            final Stored stored = entries.get(key);
            Invariants.check(
                    stored != null && stored.owner() != null, "an entry without an owner is indexed as ephemeral");
            if (!stays.test(stored.owner())) {
                left = left.replace(left.entries.slotOf(key), null, false, place);
            }
        }
        return left;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof MapState state
                && tick == state.tick
                && entries.equals(state.entries)
                && fences.equals(state.fences)
                && outbox.equals(state.outbox);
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
