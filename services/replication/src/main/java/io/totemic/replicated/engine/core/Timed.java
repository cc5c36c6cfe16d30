/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import org.pcollections.TreePMap;

/** A state that counts time in ticks of one second, which are commands, and so have the same place at all replicas. */
public interface Timed {
    /** The number of ticks so far. */
    long tick();

    /** Whether anything waits for a tick. */
    boolean isTimed();

    /** No tick before this one ends anything. Only for a state that {@link #isTimed}. */
    default long nextEnd() {
        return tick() + 1;
    }

    /** By default a lifetime may have begun just before each tick, so the ticks never make up for lost time. */
    default Starts starts() {
        return new Starts(tick(), TreePMap.singleton(tick() - 1, tick()), 0);
    }
}
