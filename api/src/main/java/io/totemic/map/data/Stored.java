/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.function.UnaryOperator;

/**
 * What the map has under a key.
 *
 * @param version the place of the command that wrote it
 * @param endsAtTick the tick at which it is removed; {@link #NEVER} if time does not remove it
 * @param owner the replica with which it is removed; null if it belongs to none
 */
public record Stored(Bytes value, Place version, long endsAtTick, GroupMember owner) {

    /** Later than any tick. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The same entry under the version that a new life gives it. */
    public Stored renumbered(final UnaryOperator<Place> places) {
        return new Stored(value, places.apply(version), endsAtTick, owner);
    }
}
