/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.MapCall;
import io.totemic.map.EncodedKey;
import io.totemic.map.ForeignKeys;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Snapshot;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/** Makes the answer to one read of a client's transaction. */
final class Excerpts {
    private static final long BYTES_MAX = 4 * 1024 * 1024;

    private long bytes;

    private Excerpts() {}

    /** Throws {@link NotDoneException} if the answer would be too large. */
    static Answer of(final MapCall.Read read, final Snapshot<?, ?> moment) {
        final Excerpts excerpt = new Excerpts();
        final List<Answer.Item> entries = new ArrayList<>();
        for (final EncodedKey key : read.keys()) {
            ForeignKeys.find(key, moment.state()).ifPresent(stored -> entries.add(excerpt.itemOf(key.bytes(), stored)));
        }
        final List<Answer.RangePart> ranges = new ArrayList<>();
        for (final MapCall.PageField range : read.ranges()) {
            final SortedMap<Bytes, Stored> all =
                    range.toSpan().in(moment.state().entries());
            ranges.add(new Answer.RangePart(
                    all.size(),
                    all.entrySet().stream()
                            .limit(Objects.requireNonNullElse(range.limit(), Integer.MAX_VALUE))
                            .map(entry -> excerpt.itemOf(entry.getKey(), entry.getValue()))
                            .toList()));
        }
        return new Answer.Excerpt(moment.place(), entries, ranges);
    }

    private Answer.Item itemOf(final Bytes key, final Stored stored) {
        final Answer.Item item = new Answer.Item(EncodedKey.exactly(key), stored.value(), stored.version());
        bytes += item.bytes();
        if (bytes > BYTES_MAX) {
            throw new NotDoneException(
                    Reason.REFUSED,
                    "a transaction of a client can read at most " + BYTES_MAX + " bytes: read fewer entries in each");
        }
        return item;
    }
}
