/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.map.data.Sums;
import io.totemic.payload.FixedFields;
import io.totemic.payload.SerializedPayloads;
import io.totemic.payload.UnknownFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Converts the entries of a map between the types of the application and bytes. Arrays are copied on their way from and
 * to a codec of the application, which may keep or return them.
 *
 * @param hasSpellings whether earlier releases may have stored equal keys as different bytes
 */
@InternalApi
public record EntryCodec<K, V>(PayloadCodec<K> keys, PayloadCodec<V> values, boolean hasSpellings) {
    private static final Logger LOG = NodeLoggers.get("totemic.WRITE");

    /** Whether the other codec reads and writes entries as this one does. */
    public boolean hasTypesOf(final EntryCodec<?, ?> other) {
        return areAlike(keys, other.keys) && areAlike(values, other.values) && hasSpellings == other.hasSpellings;
    }

    private static boolean areAlike(final PayloadCodec<?> one, final PayloadCodec<?> other) {
        return one.equals(other)
                || (one instanceof SerializedPayloads<?> own
                        && other instanceof SerializedPayloads<?> theirs
                        && own.hasTypeOf(theirs));
    }

    public EncodedKey key(final K key) {
        if (keys instanceof SerializedPayloads<K> own) {
            final byte[] bytes = own.encodeKey(key);
            if (!hasSpellings && key instanceof String) {
                return new EncodedKey(Bytes.of(bytes), null, null, false, new KeyType(0, this));
            }

            return new EncodedKey(
                    Bytes.of(bytes),
                    own.configuredKey(key, bytes).map(Bytes::of).orElse(null),
                    own.formerKey(key, bytes).map(Bytes::of).orElse(null),
                    false,
                    new KeyType(FixedFields.depthOf(key.getClass()), this));
        }
        return new EncodedKey(encode(keys, key), null, null, false, null);
    }

    public K key(final Bytes key) {
        return decode(keys, key);
    }

    /** Empty if this node cannot read the key. */
    public Optional<K> readableKey(final Bytes key) {
        try {
            return Optional.ofNullable(key(key));
        } catch (final RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    public V value(final Stored stored) {
        final Optional<UnknownFields<V>> fields = unknownFields();
        return fields.isPresent() ? fields.get().read(stored.value().content()) : decode(values, stored.value());
    }

    public Entry<V> entry(final Stored stored) {
        return new Entry<>(value(stored), stored.version());
    }

    /** The value that a put has just replaced. The put has not failed, so one that cannot be read counts as none. */
    V formerValue(final Stored former) {
        try {
            return former == null ? null : value(former);
        } catch (final RuntimeException unreadable) {
            LOG.warn(
                    "A put has replaced a value that cannot be read here, and returns null: {}",
                    unreadable.getMessage());
            return null;
        }
    }

    private Optional<UnknownFields<V>> unknownFields() {
        return values instanceof SerializedPayloads<V> own ? own.unknownFields() : Optional.empty();
    }

    /** False if {@link #value} has certainly shown all of this entry. */
    boolean mayHideFields(final Stored read) {
        return unknownFields()
                .filter(fields ->
                        fields.haveBeenMet() && !fields.isComplete(read.value().content()))
                .isPresent();
    }

    /**
     * Whether a stored value that {@linkplain Sought#matches matches} the expected one is the same in what this process
     * cannot see of it. Throws {@link NotDoneException} if nothing can tell that.
     */
    boolean isSameUnseen(final Stored stored, final Object expected) {
        return Refusals.encoded(() -> unknownFields()
                .map(fields -> fields.isSameUnseen(stored.value().content(), expected))
                .orElse(true));
    }

    /** The canonical bytes of a stored key. */
    public Bytes respell(final Bytes stored) {
        try {
            return Bytes.of(((SerializedPayloads<K>) keys).respell(stored.content()));
        } catch (final RuntimeException | LinkageError | StackOverflowError noKeyOfThisNode) {
            // This runs on the replica, which must apply the write whatever the classes of the application do.
            return stored;
        }
    }

    /** The result may be {@linkplain EncodedWrites#isComplete incomplete}. */
    public EncodedWrites encode(final List<Write<K, V>> writes) {
        final List<Change> changes = new ArrayList<>(writes.size());
        final List<EncodedKey> encoded = new ArrayList<>(writes.size());
        for (final Write<K, V> write : writes) {
            final EncodedKey key = key(write.key());
            encoded.add(key);
            changes.add(change(key, write));
        }
        return checked(new EncodedWrites(changes, encoded, false, true), false);
    }

    /**
     * Applies the rules for the changes that an application has put together.
     *
     * @param isGuarded whether a lock or a fence guards them, so that each may rely on what its caller has read
     */
    EncodedWrites checked(final EncodedWrites writes, final boolean isGuarded) {
        RepeatedKeys.refusalOf(writes.changes(), isGuarded).ifPresent(why -> {
            throw new NotDoneException(Reason.REFUSED, why);
        });
        return unknownFields()
                .map(fields -> writes.with(writes.changes(), Rewrites.among(writes.changes(), fields, isGuarded)))
                .orElse(writes);
    }

    /** One change, for a key that has been encoded before. */
    Change change(final EncodedKey key, final Write<K, V> write) {
        return new Change(
                key.bytes(),
                write.condition(),
                write.action(),
                write.value() == null ? null : bytesOf(write),
                write.lifetime().ticks(),
                write.lifetime().isWhileHere());
    }

    /**
     * The change of a transaction, with the unknown fields of the entry that it replaces.
     *
     * @param current gives that entry, or null. It is read only if this process has met such fields
     */
    Change changeOver(final EncodedKey key, final Write<K, V> write, final Supplier<Stored> current) {
        final Change visible = Refusals.encoded(() -> change(key, write));
        final Optional<UnknownFields<V>> fields = unknownFields().filter(UnknownFields::haveBeenMet);
        if (fields.isEmpty() || visible.value() == null) {
            return visible;
        }
        final Stored replaced = current.get();
        final byte[] value = visible.value().content();
        return Refusals.encoded(() -> visible.withValue(Bytes.of(
                replaced == null
                        ? fields.get().carryOverFromOrigin(write.value(), value)
                        : fields.get().carryOver(replaced.value().content(), value))));
    }

    /** A value that was read and is written to a free key has moved or been copied, with all its fields. */
    private Bytes bytesOf(final Write<K, V> put) {
        final Bytes visible = encode(values, put.value());
        return unknownFields()
                .filter(fields -> put.condition().equals(Condition.ABSENT) && fields.haveBeenMet())
                .map(fields -> Bytes.of(fields.carryOverFromOrigin(put.value(), visible.content())))
                .orElse(visible);
    }

    /**
     * Lets the replicas add to an entry, and return the former one.
     *
     * @throws NotDoneException if the values are not of type Long, or their codec stores them in another way
     */
    EncodedWrites addition(final K key, final Bytes addend, final Lifetime ifNew) {
        if (!readsSums()) {
            throw new NotDoneException(
                    Reason.REFUSED, "add needs a map with values of type Long and no codec of its own: use update");
        }
        final EncodedKey encoded = key(key);
        return EncodedWrites.of(
                        encoded,
                        new Change(encoded.bytes(), Condition.ANY, Change.Action.ADD, addend, ifNew.ticks(), false))
                .wantingFormer();
    }

    private boolean readsSums() {
        try {
            return decode(values, Sums.bytesOf(1)) instanceof Long one && one == 1;
        } catch (final RuntimeException otherType) {
            return false;
        }
    }

    static Change removal(final EncodedKey key) {
        return Change.of(key.bytes(), Condition.ANY, Change.Action.REMOVE, null);
    }

    /**
     * Writes a value in place of one that {@link #value} has read, and keeps its unknown fields and its lifetime.
     *
     * @param current null if there is no entry
     * @throws NotDoneException if the value cannot be encoded, or a field would be lost
     */
    Change rewrite(final EncodedKey key, final Stored current, final V value, final Lifetime ifNew) {
        return Refusals.encoded(() -> {
            final Bytes visible = encode(values, value);
            final Bytes whole = unknownFields()
                    .filter(fields -> current != null && fields.haveBeenMet())
                    .map(fields -> Bytes.of(fields.carryOver(current.value().content(), visible.content())))
                    .orElse(visible);
            return new Change(
                    key.bytes(),
                    Condition.ANY,
                    Change.Action.PUT_KEEPING_LIFETIME,
                    whole,
                    ifNew.ticks(),
                    ifNew.isWhileHere());
        });
    }

    public static <T> Bytes encode(final PayloadCodec<T> codec, final T value) {
        final byte[] bytes = codec.encode(value);
        return Bytes.of(codec instanceof SerializedPayloads<T> ? bytes : bytes.clone());
    }

    public static <T> T decode(final PayloadCodec<T> codec, final Bytes bytes) {
        return codec.decode(
                codec instanceof SerializedPayloads<T>
                        ? bytes.content()
                        : bytes.content().clone());
    }

    public Optional<Entry<V>> find(final EncodedKey key, final MapContent map) {
        return ForeignKeys.find(key, map).map(this::entry);
    }

    /** The entry for which a condition does not hold. */
    public Optional<Entry<V>> unmet(final K key, final MapResult.Unmet unmet) {
        try {
            return Optional.ofNullable(unmet.current()).map(this::entry);
        } catch (final RuntimeException e) {
            throw new NotDoneException(
                    Reason.REFUSED,
                    "the condition for key " + key + " does not hold, and its entry cannot be read here: "
                            + e.getMessage());
        }
    }

    /** What the caller of these changes is told. Throws {@link NotDoneException} as {@link #unmet} does. */
    public ReplicatedMap.WriteResult<K, V> resultOf(final List<Write<K, V>> writes, final MapResult result) {
        if (!(result instanceof MapResult.Unmet unmet)) {
            return new ReplicatedMap.Written<>(((MapResult.Written) result).version());
        }
        final K key = writes.get(unmet.change()).key();
        return new ReplicatedMap.Unmet<>(key, unmet(key, unmet));
    }

    public static String textOf(final Object prefix) {
        if (prefix instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException(
                "only keys that are strings have a prefix: use a map that is opened with String.class");
    }

    /** Empty unless this process reads the key as a string. */
    public Optional<String> textAt(final Bytes key) {
        return readableKey(key).filter(String.class::isInstance).map(String.class::cast);
    }

    /** What the bytes of all keys with this prefix begin with: nothing, if the application encodes the keys. */
    public Bytes bytesOfPrefix(final K prefix) {
        final var _ = textOf(prefix);
        return keepsPrefixes() ? key(prefix).bytes() : Bytes.of(new byte[0]);
    }

    /** The same for a call that the replicas check or make, which cannot decode keys. */
    Bytes exactPrefix(final K prefix) {
        if (!keepsPrefixes()) {
            throw new IllegalArgumentException("the replicas cannot find a prefix among keys with a codec of your own:"
                    + " use strings as keys, or name each key");
        }
        return bytesOfPrefix(prefix);
    }

    /** Whether the keys with one prefix are neighbours, because a string is written as a fixed header and UTF-8. */
    public boolean keepsPrefixes() {
        return keys instanceof SerializedPayloads<K> || keys instanceof SectionKeys<K>;
    }

    public Stream<Bytes> keysStartingWith(final K prefix, final MapContent map) {
        return keysStartingWith(prefix, Optional.empty(), map);
    }

    Stream<Bytes> keysStartingWith(final K prefix, final Optional<K> after, final MapContent map) {
        final String text = textOf(prefix);
        final Predicate<Bytes> matches =
                key -> textAt(key).filter(found -> found.startsWith(text)).isPresent();
        final Bytes least = bytesOfPrefix(prefix);
        final Bytes first = after.map(last -> key(last).bytes().next())
                .filter(next -> next.compareTo(least) > 0)
                .orElse(least);
        final Stream<Bytes> later = map.entries().tailMap(first).keySet().stream();
        return keepsPrefixes() ? later.takeWhile(matches) : later.filter(matches);
    }
}
