/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Fence;
import io.totemic.protocol.Invariants;
import io.totemic.replicated.Place;
import org.pcollections.TreePMap;

/**
 * The highest fencing token that a map has seen under each name.
 *
 * @param bytes what the fences count towards the size of the map; each counts as an entry with its name as the key
 */
public record Fences(TreePMap<Bytes, Place> tokens, long bytes) {
    public static final Fences NONE = new Fences(TreePMap.empty(), 0);

    /** The highest token under this name; {@link Place#NONE} if there is none. */
    Place latest(final Bytes name) {
        return tokens.getOrDefault(name, Place.NONE);
    }

    /** Whether no later holder has used the fence. */
    boolean admit(final Fence fence) {
        return fence.isRemoval() || fence.token().compareTo(latest(fence.name())) >= 0;
    }

    /** The fences after a call with this one, which they must admit. */
    public Fences after(final Fence fence) {
        Invariants.check(admit(fence), "a fence cannot go back to token %s", fence.token());
        final TreePMap<Bytes, Place> next =
                fence.isRemoval() ? tokens.minus(fence.name()) : tokens.plus(fence.name(), fence.token());
        final long eachBytes = (long) MapState.ENTRY_BYTES + fence.name().length();
        return new Fences(next, bytes + eachBytes * (next.size() - tokens.size()));
    }
}
