/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;

/**
 * The memory that the replicas of a node need beside their states, to load, store and send them. Safe from any thread.
 *
 * <p>Source: {@code docs/decisions/0099-headroom.md}.
 */
@InternalApi
public final class Headroom {

    /** For the commands that wait for a disk or for a snapshot. */
    public final Shares backlogs;

    public final StateCopies copies;
    public final HeavyWork work;

    /** For a node with this much heap. */
    public Headroom(final long heapBytes) {
        final HeapShares shares = HeapShares.of(heapBytes);
        backlogs = new Shares(Weight.BACKLOG, shares.backlogs());
        copies = new StateCopies(shares.copies());
        work = new HeavyWork(shares.heavyWork());
    }
}
