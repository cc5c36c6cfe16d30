/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;

/** Where the replicas of a node say how far its disk has got, and hear the same of all disks. Safe from any thread. */
public interface DiskReports {

    /** Runs on the ring loop or on the thread of a disk, and must only pass the news on. */
    interface Listener {
        /** The disk of this node has the entries of the round up to this index. */
        void onStored(NodeId node, long index);
    }

    /** Passes all later marks of this round to the listener. Returns what ends that. */
    Runnable listen(RingId ringId, DiskReceipt.Round round, Listener listener);

    /** The disk of this node has reached this mark. The other members hear of it while the ring lasts. */
    void onStored(RingId ringId, DiskReceipt.Mark mark, NodeSet waiters);
}
