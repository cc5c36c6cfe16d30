/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.payload.PayloadJson;
import io.totemic.payload.PlainPayloads;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a write that changes one key twice as if it were two keys, such as a transfer from an account to itself. Stored
 * logs may contain such writes, so they are refused where a call is made, and never by a replica.
 */
@InternalApi
public final class RepeatedKeys {
    private static final int SHOWN_BYTES = 64;

    private RepeatedKeys() {}

    /**
     * Why these changes must not be made together; empty if they may.
     *
     * @param isGuarded whether a lock or a fence guards the write, which then relies on what was read under it
     */
    public static Optional<String> refusalOf(final List<Change> changes, final boolean isGuarded) {
        if (changes.size() < 2) {
            return Optional.empty();
        }
        final Set<Bytes> changed = new HashSet<>();
        final Set<Bytes> put = new HashSet<>();
        final Set<Bytes> putTwice = new HashSet<>();
        final Set<Bytes> guarded = new HashSet<>();
        for (final Change change : changes) {
            if (change.action() == Change.Action.REMOVE_PREFIX) {
                continue;
            }
            final Bytes key = change.key();
            final boolean hasCondition = change.condition().kind() != Condition.Kind.ANY;
            final boolean isRepeated = change.action() != Change.Action.CHECK && !changed.add(key);
            if (change.value() != null && !put.add(key)) {
                putTwice.add(key);
            }
            if (hasCondition) {
                guarded.add(key);
            }
            if ((isRepeated && hasCondition) || (putTwice.contains(key) && (isGuarded || guarded.contains(key)))) {
                return Optional.of("the write changes key " + textOf(key) + " twice, and the second change would not"
                        + " see the first: combine them into one change");
            }
        }
        return Optional.empty();
    }

    /** A key for a message, as well as it can be shown without its class. */
    static String textOf(final Bytes key) {
        return PlainPayloads.toPrimitive(key.content())
                .filter(value -> !(value instanceof byte[]))
                .map(Object::toString)
                .or(() -> PayloadJson.toBareText(key.content(), false))
                .orElseGet(() -> HexFormat.of().formatHex(key.first(SHOWN_BYTES).content()));
    }
}
