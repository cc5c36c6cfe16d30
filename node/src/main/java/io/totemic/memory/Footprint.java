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
public record Footprint(Kind kind, long heapBytes, long bytes, long limitBytes, long entries) {
    /** A state of unknown size. */
    public static final Footprint NONE = of(0);

    /** How a state is treated when memory is short. */
    public enum Kind {
        /** Writes that make it grow are refused. */
        MAP,
        /** New jobs are refused. */
        QUEUE,
        /** The oldest events give way within its own limit, and new ones are refused beyond the budget. */
        TOPIC,
        /** New requests are refused, but only beyond a reserve. */
        LOCKS,
        /** Nothing is refused, because only the application knows which commands free memory. */
        OTHER
    }

    /** The state of an application's own state machine. */
    public static Footprint of(final long heapBytes) {
        return new Footprint(Kind.OTHER, heapBytes, heapBytes, 0, 0);
    }

    /** The same size, of a state whose limit is not known. */
    public Footprint withoutLimit() {
        return new Footprint(kind, heapBytes, bytes, 0, entries);
    }
}
