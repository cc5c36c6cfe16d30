/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import java.util.List;
import java.util.SortedMap;

/**
 * The entries of a map at one moment, as functions read them. A node has all of them. A client has only those that it
 * has fetched, and throws {@link Unfetched} for any other.
 */
@InternalApi
public interface Moment {

    /** Null if there is no entry. */
    Stored find(EncodedKey key);

    /** The first entries of a span that is open at its end. The result must not be modified. */
    SortedMap<Bytes, Stored> first(Span span, int limit);

    int count(Bytes prefix);

    /** The caller is going to find these keys, so that a client can fetch them together. */
    default void require(final List<EncodedKey> keys) {}

    static Moment of(final MapContent state) {
        return new Moment() {
            @Override
            public Stored find(final EncodedKey key) {
                return ForeignKeys.find(key, state).orElse(null);
            }

            @Override
            public SortedMap<Bytes, Stored> first(final Span span, final int limit) {
                return firstOf(span.in(state.entries()), limit);
            }

            @Override
            public int count(final Bytes prefix) {
                return state.countStartingWith(prefix);
            }
        };
    }

    /** A view of the first entries. */
    static SortedMap<Bytes, Stored> firstOf(final SortedMap<Bytes, Stored> entries, final int limit) {
        return entries.size() <= limit
                ? entries
                : entries.headMap(
                        entries.keySet().stream().skip(limit).findFirst().orElseThrow());
    }

    /** Ends the run of a function, which begins again when these entries are there. Applications catch no errors. */
    final class Unfetched extends Error {
        private static final long serialVersionUID = 1;

        final transient Wanted wanted;

        Unfetched(final Wanted wanted) {
            super("the transaction runs again when this entry has been fetched", null, false, false);
            this.wanted = wanted;
        }
    }
}
