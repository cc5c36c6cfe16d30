/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The stored keys whose bytes are not those that this build writes for them. Immutable. Source:
 * {@code docs/decisions/0097-other-spellings-of-keys.md}.
 */
public final class Spellings {
    /** For keys that have only one spelling. */
    public static final Spellings NONE = of(UnaryOperator.identity());

    private final UnaryOperator<Bytes> respell;
    private final TreePMap<Bytes, Bytes> canonicalByOther;
    private final TreePMap<Bytes, TreePSet<Bytes>> othersByCanonical;
    private final TreePSet<Bytes> duplicated;

    private Spellings(
            final UnaryOperator<Bytes> respell,
            final TreePMap<Bytes, Bytes> canonicalByOther,
            final TreePMap<Bytes, TreePSet<Bytes>> othersByCanonical,
            final TreePSet<Bytes> duplicated) {
        this.respell = respell;
        this.canonicalByOther = canonicalByOther;
        this.othersByCanonical = othersByCanonical;
        this.duplicated = duplicated;
    }

    /** Without keys. The function gives the canonical bytes of a stored key, and must not throw. */
    public static Spellings of(final UnaryOperator<Bytes> respell) {
        return new Spellings(respell, TreePMap.empty(), TreePMap.empty(), TreePSet.empty());
    }

    /** Whether all keys are canonical, as far as this index knows. */
    public boolean isEmpty() {
        return canonicalByOther.isEmpty();
    }

    /** The other spellings under which this key has an entry. */
    public Set<Bytes> othersOf(final Bytes canonical) {
        return othersByCanonical.getOrDefault(canonical, TreePSet.empty());
    }

    /** The canonical bytes of a key that has an entry. */
    public Bytes canonicalOf(final Bytes stored) {
        return canonicalByOther.getOrDefault(stored, stored);
    }

    /** The canonical bytes of the keys that have several entries. */
    public Set<Bytes> duplicated() {
        return duplicated;
    }

    /** After an entry was created under these bytes; {@code entries} has it already. */
    public Spellings plus(final Bytes key, final boolean isCanonical, final Map<Bytes, Stored> entries) {
        final Bytes canonical = isCanonical ? key : respell.apply(key);
        return canonical.equals(key)
                ? recount(canonical, entries)
                : new Spellings(
                                respell,
                                canonicalByOther.plus(key, canonical),
                                othersByCanonical.plus(
                                        canonical,
                                        othersByCanonical
                                                .getOrDefault(canonical, TreePSet.empty())
                                                .plus(key)),
                                duplicated)
                        .recount(canonical, entries);
    }

    /** After the entry under these bytes was removed from {@code entries}. */
    public Spellings minus(final Bytes key, final Map<Bytes, Stored> entries) {
        final Bytes canonical = canonicalByOther.get(key);
        if (canonical == null) {
            return recount(key, entries);
        }
        final TreePSet<Bytes> left = othersByCanonical.get(canonical).minus(key);
        return new Spellings(
                        respell,
                        canonicalByOther.minus(key),
                        left.isEmpty() ? othersByCanonical.minus(canonical) : othersByCanonical.plus(canonical, left),
                        duplicated)
                .recount(canonical, entries);
    }

    private Spellings recount(final Bytes canonical, final Map<Bytes, Stored> entries) {
        final int others = othersOf(canonical).size();
        final boolean isDuplicated = others > 1 || (others == 1 && entries.containsKey(canonical));
        return isDuplicated == duplicated.contains(canonical)
                ? this
                : new Spellings(
                        respell,
                        canonicalByOther,
                        othersByCanonical,
                        isDuplicated ? duplicated.plus(canonical) : duplicated.minus(canonical));
    }
}
