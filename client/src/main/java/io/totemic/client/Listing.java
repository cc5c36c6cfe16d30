/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.Answer;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Difference;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The pages of one scan that a client has read so far. They all show the same moment. */
final class Listing {

    /** What a scan is for: at most so many of the keys with a prefix, after a key if one is given. */
    record Extent(Bytes prefix, Optional<Bytes> after, int limit) {

        static Extent of(final Bytes prefix) {
            return new Extent(prefix, Optional.empty(), Integer.MAX_VALUE);
        }
    }

    final SortedMap<Bytes, Stored> entries = new TreeMap<>();
    private final List<Bytes> removed = new ArrayList<>();

    /** Null before the first page. */
    private Answer.Entries last;

    /** Returns false if the page does not belong to the others, because the node has lost the cursor. */
    boolean add(final Answer.Entries page) {
        if (last != null && !(page.version().equals(place()) && isWhole(page) == isWhole(last))) {
            return false;
        }
        last = page;
        page.entries().forEach(item -> entries.put(item.key().bytes(), Answer.Item.toStored(item)));
        if (page.removed() != null) {
            page.removed().forEach(key -> removed.add(key.bytes()));
        }
        return true;
    }

    private static boolean isWhole(final Answer.Entries page) {
        return page.whole() == null || page.whole();
    }

    /** Null before the first page, and after the last. */
    String cursor() {
        return last == null ? null : last.cursor();
    }

    /** The key after which the next page begins; null for the first. */
    EncodedKey lastKey() {
        if (last == null) {
            return null;
        }
        return EncodedKey.exactly(
                last.last() == null ? entries.lastKey() : last.last().bytes());
    }

    Place place() {
        return last.version();
    }

    Difference difference() {
        return new Difference(isWhole(last), Stream.concat(entries.keySet().stream(), removed.stream()));
    }
}
