/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.NamePrefix;
import io.totemic.lock.FencedLock;
import io.totemic.map.data.Fence;
import java.util.Objects;

/** Gives the fences of a map their names in the cluster. The fences that it returns have no token yet. */
record FenceNames(NamePrefix prefix) {

    Fence named(final String given) {
        return inCluster(prefix.resolve(Objects.requireNonNull(given, "name")), given);
    }

    Fence of(final FencedLock lock) {
        final String name = lock.fenceUnder(prefix);
        return inCluster(name, name);
    }

    private Fence inCluster(final String name, final String given) {
        final String bare = prefix.shortNameOf(name);
        final Fence fence = Fence.removalOf(name);
        // The key() of a lock outside the prefix looks like a bare name, but was the name in the cluster in 0.6.
        final boolean isGiven = bare.equals(given) && prefix.contains(name);
        return bare.isEmpty() || bare.equals(name) ? fence : fence.formerly(bare, isGiven);
    }
}
