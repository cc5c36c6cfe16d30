/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;

/**
 * All entries of a map at one place in the order. It never changes, and shares its entries with the map, so taking one
 * costs nothing. Entries are decoded when they are read.
 *
 * <p>Methods that decode throw {@link io.totemic.UnreadableMessageException} if this node cannot read the key or value
 * that another node has written. Those that take a key throw {@link NotDoneException} if the map may have its entry
 * under a key of another type.
 */
public final class Snapshot<K, V> implements ReplicatedMap.ReadReply<K, V> {

    private final MapContent state;
    private final Place place;
    private final Role role;
    private final EntryCodec<K, V> codec;

    @InternalApi
    public Snapshot(final MapContent state, final Place place, final Role role, final EntryCodec<K, V> codec) {
        this.state = state;
        this.place = place;
        this.role = role;
        this.codec = codec;
    }

    /** What a node knows before its replica has told it anything. */
    @InternalApi
    public static <K, V> Snapshot<K, V> nothing() {
        return new Snapshot<>(Collections::emptySortedMap, Place.NONE, Role.SUSPENDED, null);
    }

    /** The entry under this key. */
    public Optional<Entry<V>> get(final K key) {
        return codec == null ? Optional.empty() : codec.find(codec.key(key), state);
    }

    /** Whether there is an entry under this key. Decodes no value. */
    public boolean containsKey(final K key) {
        return codec != null && ForeignKeys.find(codec.key(key), state).isPresent();
    }

    /** A copy of all keys, in the order of their encoded forms. Decodes no value. */
    public List<K> keys() {
        return state.entries().keySet().stream().map(key -> codec.key(key)).toList();
    }

    /** Calls the action with each entry, in the order of the encoded keys. */
    public void forEach(final BiConsumer<K, Entry<V>> action) {
        state.entries().forEach((key, stored) -> action.accept(codec.key(key), codec.entry(stored)));
    }

    /** A copy of all entries, in the order of the encoded keys. Of two entries with equal keys it has the later one. */
    public Map<K, Entry<V>> toMap() {
        final Map<K, Entry<V>> entries = new LinkedHashMap<>();
        forEach((key, entry) -> entries.merge(key, entry, BinaryOperator.maxBy(Comparator.comparing(Entry::version))));
        return entries;
    }

    /**
     * A copy of the entries whose keys begin with this one. With a codec of your own, all keys are decoded for that.
     *
     * @throws IllegalArgumentException unless keys are strings
     */
    public Map<K, Entry<V>> startingWith(final K prefix) {
        return page(prefix, Integer.MAX_VALUE);
    }

    /** The first of those entries; see {@link SharedMap#readPage(Object, int)}. */
    public SequencedMap<K, Entry<V>> page(final K prefix, final int limit) {
        return entriesOf(Range.of(prefix, Optional.empty(), limit));
    }

    /** The same for the entries after this key. */
    public SequencedMap<K, Entry<V>> page(final K prefix, final K after, final int limit) {
        return entriesOf(Range.after(prefix, after, limit));
    }

    SequencedMap<K, Entry<V>> entriesOf(final Range<K> range) {
        final SequencedMap<K, Entry<V>> entries = new LinkedHashMap<>();
        if (codec != null) {
            codec.keysStartingWith(range.prefix(), range.after(), state)
                    .limit(range.limit())
                    .forEach(key -> entries.put(
                            codec.key(key), codec.entry(state.entries().get(key))));
        }
        return entries;
    }

    /** See {@link SharedMap#countPrefix}. */
    public int countPrefix(final K prefix) {
        final var _ = EntryCodec.textOf(prefix);
        if (codec == null) {
            return 0;
        }
        return codec.keepsPrefixes()
                ? state.countStartingWith(codec.bytesOfPrefix(prefix))
                : (int) codec.keysStartingWith(prefix, state).count();
    }

    /** Number of entries. */
    public int size() {
        return state.entries().size();
    }

    /** Size of the map, as it is compared with {@link MapSettings#withLimitBytes}. */
    public long bytes() {
        return state.bytes();
    }

    /** The place of the last change that this contains. */
    public Place place() {
        return place;
    }

    /** What the replica that has given this could do at that time. */
    public Role role() {
        return role;
    }

    /** Whether the map was in force on this node; otherwise others may have changed it since. */
    public boolean isServing() {
        return role == Role.SERVING;
    }

    @InternalApi
    public MapContent state() {
        return state;
    }

    /** Empty also if the map does not serve, since it may then show versions that will stand for other writes. */
    @InternalApi
    public Optional<Stored> confirmed(final EncodedKey key) {
        return isServing() ? key.in(state) : Optional.empty();
    }

    /** Null if the node knows nothing of the map yet. */
    @InternalApi
    public EntryCodec<K, V> codec() {
        return codec;
    }

    @Override
    public String toString() {
        return size() + " entries with " + bytes() + " bytes, place " + place + ", " + role;
    }
}
