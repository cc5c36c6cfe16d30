/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import java.util.Comparator;

/**
 * The cluster that a {@link RosterRecord} belongs to.
 *
 * @param cluster {@link ClusterId#NONE} if that is not known
 * @param ringSeq sequence of the last ring that proposed it
 * @param isSettled whether all members of that ring have stored it, so that it is final
 * @param isRenamed whether it was stored under another cluster name than the node has now
 */
public record Identity(ClusterId cluster, long ringSeq, boolean isSettled, boolean isRenamed) {
    /** Of a new node, and of records from rings without identities. */
    public static final Identity NONE = new Identity(ClusterId.NONE, 0, false, false);

    /** Settled ones last, and before them the latest proposal. */
    static final Comparator<Identity> FIRMEST_LAST =
            Comparator.comparing(Identity::isSettled).thenComparingLong(Identity::ringSeq);

    /** This identity on a node that has another cluster name now. */
    public Identity renamed() {
        return new Identity(cluster, ringSeq, isSettled, true);
    }

    Identity underPresentName() {
        return new Identity(cluster, ringSeq, isSettled, false);
    }

    Identity settled() {
        return new Identity(cluster, ringSeq, true, false);
    }
}
