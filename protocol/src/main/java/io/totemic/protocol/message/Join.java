/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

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
 * @param level the level of the sender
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
        Level level,
        long nodelist,
        Release release)
        implements TotemMessage {}
