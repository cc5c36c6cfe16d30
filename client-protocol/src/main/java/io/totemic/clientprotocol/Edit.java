/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Sums;
import io.totemic.replicated.Place;

/**
 * One change of a write, as a client sends it. Without an action it is a put, which keeps the lifetime of the entry if
 * it demands one, by its version or its existence, and gives no other lifetime.
 */
@InternalApi
public record Edit(
        EncodedKey key,
        Change.Action action,
        Bytes value,
        @JsonDeserialize(using = NeverNull.class) Boolean ifExists,
        @JsonDeserialize(using = NeverNull.class) Place ifVersion,
        Long ttlSeconds,
        boolean ephemeral) {
    private static final long TTL_SECONDS_MAX = 1L << 51;

    public Edit {
        if (action == null) {
            final boolean keepsLifetime =
                    (ifVersion != null || Boolean.TRUE.equals(ifExists)) && ttlSeconds == null && !ephemeral;
            action = keepsLifetime ? Change.Action.PUT_KEEPING_LIFETIME : Change.Action.PUT;
        }

        Limits.require(key != null, "key is missing");
        Limits.require(
                action.hasValue() == (value != null), "a put or ADD needs a value, and no other action takes one");
        Limits.require(
                action != Change.Action.ADD
                        || (!ephemeral && Sums.of(null, value).isPresent()),
                "ADD needs a whole number of 64 bits, and cannot be ephemeral");
        Limits.require(
                action != Change.Action.REMOVE_PREFIX || (ifExists == null && ifVersion == null),
                "REMOVE_PREFIX takes no condition: give the write a range instead");
        Limits.require(ifExists == null || ifVersion == null, "give either ifExists or ifVersion");
        Limits.require(
                ttlSeconds == null || (ttlSeconds > 0 && ttlSeconds <= TTL_SECONDS_MAX),
                "ttlSeconds must be from 1 to 2^51");
    }

    public static Edit of(final EncodedKey key, final Change change) {
        final Condition condition = change.condition();
        final boolean isAboutExistence = condition.equals(Condition.PRESENT) || condition.equals(Condition.ABSENT);
        return new Edit(
                key,
                change.action(),
                change.value(),
                isAboutExistence ? condition.equals(Condition.PRESENT) : null,
                condition.version(),
                change.ticks() == Change.FOR_EVER ? null : change.ticks(),
                change.isOwned());
    }

    public Change toChange() {
        return new Change(
                key.bytes(), condition(), action, value, ttlSeconds == null ? Change.FOR_EVER : ttlSeconds, ephemeral);
    }

    private Condition condition() {
        if (ifExists != null) {
            return ifExists ? Condition.PRESENT : Condition.ABSENT;
        }
        return ifVersion == null ? Condition.ANY : Condition.version(ifVersion);
    }
}
