/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupConfiguration;

/**
 * The nodes that may still run release 0.6. One that is paused or cut off is no longer on the ring, but may come back
 * with the token of a lock that it has lost. Only for upgrades from that release. Safe from any thread.
 */
@MixedWith(Level.V0_6)
public final class OlderNodes {

    private NodeSet possible = NodeSet.EMPTY;
    private long ringSeq;

    /** Each replica reports its rings, so some reports are late. */
    public synchronized void onRing(final GroupConfiguration ring) {
        if (ring.isRegular() && Long.compareUnsigned(ring.ringId().seq(), ringSeq) > 0) {
            ringSeq = ring.ringId().seq();
            possible = ring.level().prefixesAllNames() ? possible.minus(ring.nodes()) : possible.plus(ring.nodes());
        }
    }

    /** Whether this node has shared a ring with that release, and has not met all members of that ring again since. */
    public synchronized boolean mayExist() {
        return !possible.isEmpty();
    }
}
