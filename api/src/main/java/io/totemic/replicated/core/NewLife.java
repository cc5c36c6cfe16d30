/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

import io.totemic.annotation.InternalApi;

/**
 * When replicas begin a new life although another one may have, or may have had, a more recent state. The most cautious
 * value comes first.
 */
public enum NewLife {
    /**
     * When all replicas are present, with the most recent state that any of them has. If one of them had a more recent
     * state before its restart, or if none has a state although there was one, only when an operator says so.
     */
    WHEN_TOLD(1),

    /** When all replicas are present, even without any state. */
    WHEN_COMPLETE(2),

    /**
     * As soon as there is quorum. State that was lost with other nodes is worthless without them, like the place of
     * their owners in the queue of a lock. Such a state is served only on a primary ring, and its loss is not reported.
     */
    WHEN_QUORATE(3);

    private final byte number;

    NewLife(final int number) {
        this.number = (byte) number;
    }

    /** The number on the wire. */
    @InternalApi
    public byte number() {
        return number;
    }

    /** The value with this number. An unknown number is treated as the most cautious value. */
    @InternalApi
    public static NewLife of(final byte number) {
        for (final NewLife newLife : values()) {
            if (newLife.number == number) {
                return newLife;
            }
        }
        return WHEN_TOLD;
    }
}
