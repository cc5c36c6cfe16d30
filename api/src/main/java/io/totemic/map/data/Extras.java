/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import java.util.List;

/** What the write of a transaction has beside its changes: conditions on ranges, and jobs and events. */
public record Extras(List<RangeCondition> ranges, List<Message> messages) {

    public static final Extras NONE = new Extras(List.of(), List.of());

    /** About the memory that a condition needs beside its keys. */
    private static final int RANGE_BYTES = 128;

    public boolean isEmpty() {
        return ranges.isEmpty() && messages.isEmpty();
    }

    public long bytes() {
        return isEmpty()
                ? 0
                : ranges.stream()
                                .mapToLong(range ->
                                        (long) RANGE_BYTES + range.span().bytes())
                                .sum()
                        + messages.stream().mapToLong(Message::bytes).sum();
    }

    /** Whether the replicas of release 0.6 could not make a write with these extras and these changes. */
    @MixedWith(Level.V0_6)
    public boolean needTransactions(final List<Change> changes) {
        return !isEmpty() || changes.stream().anyMatch(change -> change.action() == Change.Action.REMOVE_PREFIX);
    }
}
