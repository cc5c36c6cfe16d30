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
 * The highest fencing token that a map has seen under each name. A fence that the holder of the lock with that name has
 * made is swept when many others have been used since. Stored logs are replayed by these rules. Source:
 * {@code docs/decisions/0149-maps-sweep-their-fences.md}.
 *
 * @param bytes what the fences count towards the size of the map; each counts as an entry with its name as the key
 */
public record Fences(TreePMap<Bytes, Place> tokens, long bytes, Sweeps sweeps) {

    public static final Fences NONE = new Fences(TreePMap.empty(), 0, Sweeps.NONE);

    /** So many fences are used between two sweeps, unless they would take more than an eighth of the map. */
    private static final int BETWEEN_SWEEPS_MAX = 2_048;

    private static final int BETWEEN_SWEEPS_MIN = 8;
    private static final int SHARE_OF_LIMIT = 8;

    /** Whether a write under this name may be refused for the sake of a fence that was swept. */
    public boolean mayHaveSwept(final Bytes name) {
        return !sweeps.equals(Sweeps.NONE) && (!tokens.containsKey(name) || sweeps.contains(name));
    }

    /**
     * The fence under the name by which this map knows it. One that release 0.6 has stored under a name without the
     * prefix stays in use. No such fence can be swept, which tells it from that of another application's lock.
     */
    public Fence underStoredName(final Fence fence) {
        final Bytes bare = fence.former() == null ? null : fence.former().name();
        final Place ofBare = bare == null || sweeps.contains(bare) ? null : tokens.get(bare);
        final boolean isBareAhead =
                ofBare != null && ofBare.compareTo(tokens.getOrDefault(fence.name(), Place.NONE)) >= 0;
        return new Fence(isBareAhead ? bare : fence.name(), fence.token());
    }

    /** The highest token that a holder of this fence's lock may have used; {@link Place#NONE} if there is none. */
    Place latest(final Fence fence, final Testimony testimony) {
        final Place known = tokens.get(fence.name());
        return known == null ? sweeps.latestFor(testimony) : known;
    }

    /** Whether no later holder has used the fence. */
    boolean admit(final Fence fence, final Testimony testimony) {
        return fence.isRemoval() || fence.token().compareTo(latest(fence, testimony)) >= 0;
    }

    /** The fences after a write with this one, which they must admit. */
    Fences after(final Fence fence, final Testimony testimony, final long limitBytes) {
        Invariants.check(admit(fence, testimony), "a fence cannot go back to token %s", fence.token());
        if (fence.isRemoval()) {
            return without(fence.name());
        }
        final boolean canBeSwept =
                tokens.containsKey(fence.name()) ? sweeps.contains(fence.name()) : testimony.isOfKey();
        if (!canBeSwept) {
            return with(fence);
        }
        final Fences used = with(fence).with(sweeps.afterUse(fence.name()));
        final long fitting = limitBytes / SHARE_OF_LIMIT / bytesOf(fence.name());
        return used.sweeps.recent().size() < Math.max(BETWEEN_SWEEPS_MIN, Math.min(BETWEEN_SWEEPS_MAX, fitting))
                ? used
                : used.afterSweep();
    }

    private Fences afterSweep() {
        Fences rest = this;
        for (final Bytes name : sweeps.older()) {
            rest = rest.without(name);
        }
        return rest.with(sweeps.afterSweep(tokens));
    }

    public Fences with(final Fence fence) {
        final long added = tokens.containsKey(fence.name()) ? 0 : bytesOf(fence.name());
        return new Fences(tokens.plus(fence.name(), fence.token()), bytes + added, sweeps);
    }

    /** With {@link Sweeps#NONE}, all fences stay until they are removed, as in the logs of releases before 0.6. */
    public Fences with(final Sweeps other) {
        return new Fences(tokens, bytes, other);
    }

    private Fences without(final Bytes name) {
        return tokens.containsKey(name)
                ? new Fences(tokens.minus(name), bytes - bytesOf(name), sweeps.without(name))
                : this;
    }

    private static long bytesOf(final Bytes name) {
        return (long) MapState.ENTRY_BYTES + name.length();
    }
}
