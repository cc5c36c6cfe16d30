/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;

/**
 * The memory that the replicas of a node need beside their states, to load, store and send them. Safe from any thread.
 *
 * <p>Source: {@code docs/decisions/0099-headroom.md}.
 */
@InternalApi
public final class Headroom {

    public final Backlogs backlogs;
    public final StateCopies copies;
    public final HeavyWork work;

    /** For a node with this much heap. */
    public Headroom(final long heapBytes) {
        backlogs = new Backlogs(heapBytes / 10);
        copies = new StateCopies(heapBytes / 3);
        work = new HeavyWork(heapBytes / 16);
    }
}
