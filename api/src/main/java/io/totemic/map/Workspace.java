/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Message;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Changes that are not written yet, on top of a moment. It notes what is read from that moment, which becomes the
 * conditions of the write. Each run of a function has one, on top of that of its round. Used by one thread at a time.
 */
@InternalApi
public final class Workspace implements Moment {

    /** {@code entry} is null if there was none. */
    private record Seen(EncodedKey key, Stored entry) {}

    private record Edit(EncodedKey key, Change change) {}

    private final SortedMap<Bytes, Seen> seen = new TreeMap<>();
    private final Map<Wanted.Page, SortedMap<Bytes, Stored>> pages = new LinkedHashMap<>();
    private final Map<Bytes, Integer> counts = new LinkedHashMap<>();
    private final SortedMap<Bytes, Edit> edits = new TreeMap<>();
    private final List<Message> messages = new ArrayList<>();

    /** None begins with another. They are removed before the edits are made. */
    private final TreeSet<Bytes> removedPrefixes = new TreeSet<>();

    /** Null after {@link #seal}. */
    private Moment base;

    /** What the base has lacked; null if nothing. */
    private Wanted missed;

    Workspace(final Moment base) {
        this.base = base;
    }

    /** The function may catch the error, so it is noted here. */
    private <T> T fromBase(final Supplier<T> read) {
        try {
            return read.get();
        } catch (final Unfetched unfetched) {
            missed = missed == null ? unfetched.wanted : missed;
            throw unfetched;
        }
    }

    private Stored findInBase(final EncodedKey key) {
        return isRemoved(key.bytes())
                ? null
                : seen.computeIfAbsent(key.bytes(), bytes -> new Seen(key, fromBase(() -> base.find(key)))).entry;
    }

    private int countInBase(final Bytes prefix) {
        return counts.computeIfAbsent(prefix, same -> fromBase(() -> base.count(prefix)));
    }

    private boolean isRemoved(final Bytes key) {
        final Bytes prefix = removedPrefixes.floor(key);
        return prefix != null && key.startsWith(prefix);
    }

    /** How many entries of the base the longer prefixes have taken from this one. */
    private int countRemovedFrom(final Bytes prefix) {
        return removedPrefixes.tailSet(prefix).stream()
                .takeWhile(longer -> longer.startsWith(prefix))
                .mapToInt(this::countInBase)
                .sum();
    }

    private static Stored madeBy(final Edit edit) {
        final Bytes value = edit.change.value();
        return value == null ? null : new Stored(value, Place.NONE, Stored.NEVER, null);
    }

    @Override
    public Stored find(final EncodedKey key) {
        final Edit own = edits.get(key.bytes());
        return own == null ? findInBase(key) : madeBy(own);
    }

    @Override
    public void require(final List<EncodedKey> keys) {
        requireInBase(keys.stream().filter(key -> !edits.containsKey(key.bytes())));
    }

    private void requireInBase(final Stream<EncodedKey> keys) {
        final List<EncodedKey> kept =
                keys.filter(key -> !isRemoved(key.bytes())).toList();
        final var _ = fromBase(() -> {
            base.require(kept);
            return kept;
        });
    }

    @Override
    public SortedMap<Bytes, Stored> first(final Span span, final int limit) {
        final SortedMap<Bytes, Edit> own = span.in(edits);
        final SortedMap<Bytes, Stored> found = new TreeMap<>();
        if (!isRemoved(span.prefix())) {
            final long hidden = countRemovedFrom(span.prefix())
                    + own.values().stream()
                            .filter(edit -> edit.change.value() == null)
                            .count();
            final SortedMap<Bytes, Stored> below = pages.computeIfAbsent(
                    new Wanted.Page(span, (int) Math.min(Integer.MAX_VALUE, limit + hidden)),
                    page -> fromBase(() -> base.first(span, page.limit())));
            if (own.isEmpty() && hidden == 0) {
                return below;
            }
            found.putAll(below);
            found.keySet().removeIf(this::isRemoved);
        }
        own.forEach((key, edit) -> found.compute(key, (same, before) -> madeBy(edit)));
        return Moment.firstOf(found, limit);
    }

    @Override
    public int count(final Bytes prefix) {
        int count = isRemoved(prefix) ? 0 : countInBase(prefix) - countRemovedFrom(prefix);
        final Collection<Edit> own = Span.of(prefix).in(edits).values();
        requireInBase(own.stream().map(Edit::key));
        for (final Edit edit : own) {
            count += (edit.change.value() == null ? 0 : 1) - (findInBase(edit.key) == null ? 0 : 1);
        }
        return count;
    }

    /** The change puts or removes, and has no condition. */
    void change(final EncodedKey key, final Change change) {
        edits.merge(
                key.bytes(),
                new Edit(key, change),
                (earlier, later) -> new Edit(key, earlier.change.followedBy(change)));
    }

    void removePrefix(final Bytes prefix) {
        Span.of(prefix).in(edits).clear();
        if (!isRemoved(prefix)) {
            removedPrefixes.removeIf(longer -> longer.startsWith(prefix));
            removedPrefixes.add(prefix);
        }
    }

    void send(final Message message) {
        messages.add(message);
    }

    /** Takes over the changes of a run that was made on top of this workspace. */
    void absorb(final Workspace run) {
        run.removedPrefixes.forEach(this::removePrefix);
        run.edits.values().forEach(edit -> change(edit.key, edit.change));
        messages.addAll(run.messages);
    }

    void dropChanges() {
        removedPrefixes.clear();
        edits.clear();
        messages.clear();
    }

    /** The run is over. Its caller may wait for long, and must not keep an old state of the map in memory. */
    void seal() {
        base = null;
        pages.replaceAll((page, view) -> new TreeMap<>(view));
        if (missed != null) {
            dropChanges();
        }
    }

    /** False if the run was ended because it needs more entries. */
    boolean isComplete() {
        return missed == null;
    }

    boolean hasChanges() {
        return !edits.isEmpty() || !removedPrefixes.isEmpty() || !messages.isEmpty();
    }

    /** Repeats all reads on another moment. Returns whether they give the same values, so that the run still holds. */
    boolean isCurrentIn(final Moment other) {
        try {
            for (final Seen each : seen.values()) {
                if (!Objects.equals(valueOf(each.entry), valueOf(other.find(each.key)))) {
                    return false;
                }
            }
            return (counts.isEmpty() && pages.isEmpty()) || areRangesCurrentIn(other);
        } catch (final Unfetched | NotDoneException unreadable) {
            return false;
        }
    }

    private boolean areRangesCurrentIn(final Moment other) {
        return counts.entrySet().stream().allMatch(each -> other.count(each.getKey()) == each.getValue())
                && pages.entrySet().stream()
                        .allMatch(each -> haveSameValues(
                                each.getValue(),
                                other.first(each.getKey().span(), each.getKey().limit())));
    }

    private static boolean haveSameValues(final Map<Bytes, Stored> before, final Map<Bytes, Stored> now) {
        return before.size() == now.size()
                && now.entrySet().stream()
                        .allMatch(each -> each.getValue().value().equals(valueOf(before.get(each.getKey()))));
    }

    private static Bytes valueOf(final Stored entry) {
        return entry == null ? null : entry.value();
    }

    /** What was read from the base, or could not be. */
    Wanted wanted() {
        final Wanted read = Wanted.of(
                seen.values().stream().map(Seen::key).toList(),
                Stream.concat(
                                pages.keySet().stream(),
                                counts.keySet().stream().map(prefix -> new Wanted.Page(Span.of(prefix), 0)))
                        .toList());
        return missed == null ? read : Wanted.ofAll(List.of(read, missed));
    }

    /** What a turn must protect, so that the same run would be written. */
    Reach toClaim() {
        return new Reach(
                edits.keySet(),
                Stream.concat(
                                seen.keySet().stream()
                                        .filter(key -> !edits.containsKey(key))
                                        .map(Span::ofOne),
                                rangeConditions().stream().map(RangeCondition::span))
                        .toList());
    }

    Set<Bytes> readKeys() {
        return seen.keySet();
    }

    Set<Bytes> changedKeys() {
        return edits.keySet();
    }

    /** One write that makes the changes, provided that all that was read is still so. */
    public EncodedWrites toWrites() {
        final List<Change> changes = new ArrayList<>();
        final List<EncodedKey> keys = new ArrayList<>();
        for (final Bytes prefix : removedPrefixes) {
            changes.add(Change.removalOfPrefix(prefix));
            keys.add(EncodedKey.exactly(prefix));
        }
        for (final Edit edit : edits.values()) {
            final Seen read = seen.get(edit.key.bytes());
            changes.add(read == null ? edit.change : edit.change.ifStill(read.entry));
            keys.add(edit.key);
        }
        for (final Seen read : seen.values()) {
            if (!edits.containsKey(read.key.bytes())) {
                changes.add(Change.of(read.key.bytes(), Condition.ANY, Change.Action.CHECK, null)
                        .ifStill(read.entry));
                keys.add(read.key);
            }
        }
        return new EncodedWrites(changes, keys, false, false).with(new Extras(rangeConditions(), messages));
    }

    private List<RangeCondition> rangeConditions() {
        final List<RangeCondition> ranges = new ArrayList<>();
        counts.forEach((prefix, count) -> ranges.add(new RangeCondition(Span.of(prefix), count, null)));
        pages.forEach((page, found) -> {
            // A full page says nothing of the keys after it.
            final Bytes through = found.size() == page.limit() ? found.lastKey() : null;
            ranges.add(RangeCondition.ofEntries(
                    new Span(page.span().prefix(), page.span().after(), through), found.values()));
        });
        return ranges;
    }
}
