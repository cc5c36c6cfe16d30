/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;

/**
 * The size of one state.
 *
 * @param heapBytes about the memory that it needs, which counts against the budget of the node
 * @param bytes its size as its own limit counts it
 * @param limitBytes its own limit; 0 if it has none
 * @param entries the entries of a map, the jobs of a queue, the events of a topic, or the locks in use
 */
@InternalApi
public record Footprint(WhenFull whenFull, long heapBytes, long bytes, long limitBytes, long entries) {
    /** A state of unknown size. */
    public static final Footprint NONE = of(0);

    /**
     * How a state is treated when memory is short.
     *
     * @param dropsOldest whether old content gives way within its own limit, so that it is normal to be full
     * @param hasReserve whether it holds only requests, which are refused only beyond a reserve
     * @param advice tells an operator what happens at its own limit, and what helps
     */
    public record WhenFull(boolean dropsOldest, boolean hasReserve, String advice) {}

    /** The state of an application's own state machine. */
    public static Footprint of(final long heapBytes) {
        return new Footprint(new WhenFull(false, false, "nothing is refused"), heapBytes, heapBytes, 0, 0);
    }

    /** The same size, of a state whose limit is not known. */
    public Footprint withoutLimit() {
        return new Footprint(whenFull, heapBytes, bytes, 0, entries);
    }
}
