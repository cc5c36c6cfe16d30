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
        return bare.isEmpty() || bare.equals(name) ? fence : fence.formerly(bare, bare.equals(given));
    }
}
