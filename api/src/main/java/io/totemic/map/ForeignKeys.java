/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.Stored;
import io.totemic.payload.FixedFields;
import io.totemic.payload.KeyShape;
import io.totemic.payload.ScalarKeys;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells whether a map may have the entry of a key under a key of another type, where a call would miss it. It looks at
 * a few stored keys, however many there are. Source: {@code docs/decisions/0166-keys-of-another-type.md}.
 */
@InternalApi
@SuppressWarnings("JdkObsolete") // the entries of a map are no NavigableMap
public final class ForeignKeys {
    private static final String REMEDY = ". Use the type that has written the stored keys; or copy the entries to a"
            + " new map, and convert their keys";

    private final EncodedKey key;
    private final KeyShape shape;
    private final MapContent state;
    private final SortedMap<Bytes, Stored> entries;
    private final Predicate<Bytes> counts;

    private ForeignKeys(
            final EncodedKey key, final KeyShape shape, final MapContent state, final Predicate<Bytes> counts) {
        this.key = key;
        this.shape = shape;
        this.state = state;
        this.counts = counts;
        entries = state.entries();
    }

    /** The entry of the key. Throws {@link NotDoneException} if the key finds none, but the map may have one. */
    public static Optional<Stored> find(final EncodedKey key, final MapContent state) {
        final Optional<Stored> found = key.in(state);
        if (found.isEmpty()) {
            refusalOf(key, state, stored -> true).ifPresent(why -> {
                throw new NotDoneException(Reason.REFUSED, why);
            });
        }
        return found;
    }

    /** Why the key must not be taken for absent; empty if it may. Only stored keys that count are looked at. */
    public static Optional<String> refusalOf(
            final EncodedKey key, final MapContent state, final Predicate<Bytes> counts) {
        return of(key, state, counts)
                .flatMap(check -> check.twin().or(check::sample).map(check::explain));
    }

    /** The same, but only for a stored key that may be this very one. */
    public static Optional<String> twinOf(final EncodedKey key, final MapContent state, final Predicate<Bytes> counts) {
        return of(key, state, counts).flatMap(check -> check.twin().map(check::explain));
    }

    /** Whether there is nothing to look for, as in a map of strings. This is cheaper than finding an entry. */
    public static boolean areRuledOut(final EncodedKey key, final MapContent state) {
        final SortedMap<Bytes, Stored> entries = state.entries();
        final byte[] bytes = key.bytes().content();
        return key.isExact()
                || key.type() == null
                || entries.isEmpty()
                || (ScalarKeys.haveOneType(bytes, entries.firstKey().content())
                        && ScalarKeys.haveOneType(bytes, entries.lastKey().content()));
    }

    private static Optional<ForeignKeys> of(
            final EncodedKey key, final MapContent state, final Predicate<Bytes> counts) {
        return areRuledOut(key, state)
                ? Optional.empty()
                : KeyShape.of(key.bytes().content()).map(shape -> new ForeignKeys(key, shape, state, counts));
    }

    private Optional<Bytes> twin() {
        if (shape.isScalar()) {
            return ScalarKeys.twinsOf(key.bytes().content()).stream()
                    .map(Bytes::of)
                    .filter(twin -> entries.containsKey(twin)
                            && counts.test(twin)
                            && !key.type().reaches(twin, state))
                    .findFirst();
        }
        // A codec can tell the names in a map from the fields of a class by itself.
        final int depth = key.type().codec() == null ? key.type().fixedDepth() : FixedFields.ALL;
        final int common = Math.min(commonLength(entries.firstKey()), commonLength(entries.lastKey()));
        for (final KeyShape.Joint joint : shape.joints()) {
            if (joint.end() <= common || joint.depth() > depth) {
                continue;
            }
            final SortedMap<Bytes, Stored> alike = startingWith(key.bytes().first(joint.start()));
            if (alike.isEmpty()) {
                break;
            }
            final Optional<Bytes> found = leavingAt(joint, alike, depth);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private int commonLength(final Bytes stored) {
        final int length = Arrays.mismatch(key.bytes().content(), stored.content());
        return length < 0 ? stored.length() : length;
    }

    /** Of the keys that agree with the sought one up to this joint, those with other fields sort first or last. */
    private Optional<Bytes> leavingAt(
            final KeyShape.Joint joint, final SortedMap<Bytes, Stored> alike, final int depth) {
        final Stream<Bytes> descending = Stream.iterate(
                        alike, rest -> !rest.isEmpty(), rest -> rest.headMap(rest.lastKey()))
                .map(SortedMap::lastKey);
        return Stream.of(alike.keySet().stream(), descending)
                .map(keys -> keys.takeWhile(stored -> commonLength(stored) < joint.end())
                        .filter(counts)
                        .findFirst()
                        .filter(stored -> isForeign(stored, depth)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private SortedMap<Bytes, Stored> startingWith(final Bytes prefix) {
        int length = prefix.length();
        while (prefix.content()[length - 1] == (byte) 0xFF) {
            length--;
        }
        final byte[] end = Arrays.copyOf(prefix.content(), length);
        end[length - 1]++;
        return entries.subMap(prefix, Bytes.of(end));
    }

    /**
     * A stored key, if the ends of the map and the neighbours of the key are all of another type. A release with a
     * changed class then fails at its first call, and does not mix its keys with those of the release that works.
     */
    private Optional<Bytes> sample() {
        final Predicate<Bytes> isOther =
                stored -> counts.test(stored) && isForeign(stored, key.type().fixedDepth());
        final Bytes first = entries.firstKey();
        if (!isOther.test(first) || !isOther.test(entries.lastKey())) {
            return Optional.empty();
        }
        final SortedMap<Bytes, Stored> before = entries.headMap(key.bytes());
        final SortedMap<Bytes, Stored> after = entries.tailMap(key.bytes());
        return (before.isEmpty() || isOther.test(before.lastKey()))
                        && (after.isEmpty() || isOther.test(after.firstKey()))
                ? Optional.of(first)
                : Optional.empty();
    }

    private boolean isForeign(final Bytes stored, final int depth) {
        return isExcluded(stored, depth)
                && isExcluded(KeyType.wholeKeyOf(stored, state), depth)
                && !key.type().reaches(stored, state);
    }

    /** Whether the stored key has other fields than each spelling of the sought one. */
    private boolean isExcluded(final Bytes stored, final int depth) {
        return KeyShape.of(stored.content())
                .filter(other -> shape.excludes(other, depth))
                .filter(other -> key.known()
                        .skip(1)
                        .flatMap(spelling -> KeyShape.of(spelling.content()).stream())
                        .allMatch(spelling -> spelling.excludes(other, depth)))
                .isPresent();
    }

    private String explain(final Bytes stored) {
        return "this key has the type " + describe(key.bytes()) + ", but the map has a key of the type "
                + describe(stored) + ", so the call could miss its entry" + REMEDY;
    }

    private static String describe(final Bytes key) {
        final KeyShape shape = KeyShape.of(key.content()).orElseThrow();
        return shape.isScalar() ? ScalarKeys.typeOf(key.content()) : shape.toString();
    }
}
