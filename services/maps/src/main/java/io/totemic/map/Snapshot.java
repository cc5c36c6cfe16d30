/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.core.Bytes;
import io.totemic.map.core.MapState;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All entries of a map at one place in the order. It never changes, and shares its entries with the map, so taking one
 * costs nothing. Entries are decoded when they are read.
 *
 * <p>Methods that decode throw {@link io.totemic.UnreadableMessageException} if this node cannot read the key or value
 * that another node has written.
 */
public final class Snapshot<K, V> implements ReplicatedMap.ReadReply<K, V> {

    private final MapState state;
    private final Place place;
    private final Role role;
    private final EntryCodec<K, V> codec;

    Snapshot(final MapState state, final Place place, final Role role, final EntryCodec<K, V> codec) {
        this.state = state;
        this.place = place;
        this.role = role;
        this.codec = codec;
    }

    /** What a node knows before its replica has told it anything. */
    static <K, V> Snapshot<K, V> nothing() {
        return new Snapshot<>(MapState.EMPTY, Place.NONE, Role.SUSPENDED, null);
    }

    /** The entry under this key. */
    public Optional<Entry<V>> get(final K key) {
        return codec == null ? Optional.empty() : find(codec.key(key));
    }

    /** Whether there is an entry under this key. Decodes no value. */
    public boolean containsKey(final K key) {
        return codec != null && codec.key(key).in(state).isPresent();
    }

    /** A copy of all keys, in the order of their encoded forms. Decodes no value. */
    public List<K> keys() {
        return state.entries().keySet().stream().map(this::keyOf).toList();
    }

    Optional<Entry<V>> find(final EncodedKey key) {
        return key.in(state).map(codec::entry);
    }

    /** The same entries, no longer in force. */
    Snapshot<K, V> suspended() {
        return new Snapshot<>(state, place, Role.SUSPENDED, codec);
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
        final Map<K, Entry<V>> entries = new LinkedHashMap<>();
        keysStartingWith(prefix)
                .forEach(key -> entries.put(keyOf(key), entryAt(key).orElseThrow()));
        return entries;
    }

    static String textOf(final Object prefix) {
        if (prefix instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException("only keys that are strings have a prefix");
    }

    Stream<Bytes> keysStartingWith(final K prefix) {
        final String text = textOf(prefix);
        if (codec == null) {
            return Stream.empty();
        }
        final Predicate<Bytes> matches =
                key -> textAt(key).filter(found -> found.startsWith(text)).isPresent();
        // Pekko writes a string as a fixed header and UTF-8, so those with one prefix are neighbours.
        return codec.keys() instanceof SerializedPayloads<K>
                ? state.entries().tailMap(codec.key(prefix).bytes()).keySet().stream()
                        .takeWhile(matches)
                : state.entries().keySet().stream().filter(matches);
    }

    /** Empty unless this node reads the key as a string. */
    Optional<String> textAt(final Bytes key) {
        return codec.readableKey(key).filter(String.class::isInstance).map(String.class::cast);
    }

    K keyOf(final Bytes key) {
        return codec.key(key);
    }

    Optional<Entry<V>> entryAt(final Bytes key) {
        return find(EncodedKey.exactly(key));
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

    MapState state() {
        return state;
    }

    @Override
    public String toString() {
        return state + ", place " + place + ", " + role;
    }
}
