/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

/**
 * The word of a node that the token of a fenced write was still current after a sweep. The fence of a later holder
 * would be younger than that sweep, and so would still be there.
 *
 * @param afterSweep how many sweeps there had been; negative if the node says nothing
 * @param isOfKey whether the token is that of the lock whose key is the name of the fence
 */
public record Testimony(long afterSweep, boolean isOfKey) {

    public static final Testimony NONE = new Testimony(-1, false);

    public Testimony {
        if (afterSweep < -1 || (afterSweep == -1 && isOfKey)) {
            throw new IllegalArgumentException("there is no sweep " + afterSweep);
        }
    }
}
