/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.replicated.core.NewLife;

/** How replicas treat their state. It follows from their {@link NewLife}, which is what the wire carries. */
public enum StatePolicy {
    /** The state is valuable by itself, as that of a map is. Replicas stop rather than lose it. */
    LASTING,

    /** The state describes running nodes, as that of a lock does, and is worthless without them. */
    EPHEMERAL;

    public static StatePolicy of(final NewLife newLife) {
        return newLife == NewLife.WHEN_QUORATE ? EPHEMERAL : LASTING;
    }

    /** Whether only a primary ring serves. Two quorate rings could otherwise each begin a state of their own. */
    public boolean needsPrimaryRing() {
        return this == EPHEMERAL;
    }

    /** Whether a majority is one of votes, as for quorum, and not one of replicas. */
    boolean isCountedByVotes() {
        return this == EPHEMERAL;
    }

    /** Whether a node notes on its disk that it had the state, so that a loss is noticed after a restart. */
    boolean storesLife() {
        return this == LASTING;
    }

    /** Whether replicas may drop the state, or go on with too few copies of it. */
    boolean mayBeLost() {
        return this == EPHEMERAL;
    }
}
