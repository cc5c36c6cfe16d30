/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/** A one-shot timer that wakes one actor on the ring loop. */
public interface Alarm {

    /**
     * Sets the time at which the alarm fires, replacing an earlier one. It fires once, up to a millisecond late.
     *
     * @param dueNs time in ns on the clock of {@link RingTime#nowNs()}; {@code Deadlines.NONE} disarms the alarm
     */
    void set(long dueNs);

    /** Like {@link #set}, but without that delay. The loop then polls its sockets during the last millisecond. */
    default void setExactly(final long dueNs) {
        set(dueNs);
    }
}
