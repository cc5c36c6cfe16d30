/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.Capabilities;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;

/**
 * The sender's view of the next ring: candidates and excluded nodes. If {@code isLeave} is set, the sender announces
 * that it leaves and is itself in the failed list.
 *
 * @param sender the node that sends the JOIN
 * @param procList nodes considered for the next ring
 * @param failedList the excluded ones among them
 * @param ringSeq sequence of the sender's current ring
 * @param isLeave whether the sender leaves
 * @param capabilities capabilities of the sender
 * @param nodelist number of the sender's edition of the nodelist; 0 if it was never changed while the cluster was
 *     running
 * @param release what the sender runs
 */
public record Join(
        NodeId sender,
        NodeSet procList,
        NodeSet failedList,
        long ringSeq,
        boolean isLeave,
        Capabilities capabilities,
        long nodelist,
        Release release)
        implements TotemMessage {

    /** Of a sender that does not say what it runs. */
    public Join(
            final NodeId sender,
            final NodeSet procList,
            final NodeSet failedList,
            final long ringSeq,
            final boolean isLeave,
            final Capabilities capabilities,
            final long nodelist) {
        this(sender, procList, failedList, ringSeq, isLeave, capabilities, nodelist, Release.UNKNOWN);
    }

    public Join(
            final NodeId sender,
            final NodeSet procList,
            final NodeSet failedList,
            final long ringSeq,
            final boolean isLeave,
            final Level level,
            final long nodelist,
            final Release release) {
        this(sender, procList, failedList, ringSeq, isLeave, level.capabilities(), nodelist, release);
    }
}
