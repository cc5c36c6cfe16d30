/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.util.Arrays;

/** What the census of a node says about a state. */
public enum Novelty {
    /** The census names the state, or the node has none of the present roster. */
    UNKNOWN(0),
    /** The state is younger than the census, if it exists at all. */
    NEW(1),
    /** The same, and no earlier replica of this process can have taken part in a round of the present ring. */
    NEW_AND_UNOPENED(2);

    final byte number;

    Novelty(final int number) {
        this.number = (byte) number;
    }

    /** An unknown number stands for what proves least. */
    static Novelty of(final byte number) {
        return Arrays.stream(values())
                .filter(each -> each.number == number)
                .findFirst()
                .orElse(UNKNOWN);
    }
}
