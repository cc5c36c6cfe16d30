/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

/**
 * How often something has disturbed the ring.
 *
 * @param count since the start of the node
 * @param longestNs the longest one
 * @param lastAtMs time of the last one; 0 if there was none
 */
public record Disturbances(long count, long longestNs, long lastAtMs) {

    static final Disturbances NONE = new Disturbances(0, 0, 0);

    Disturbances movedBy(final long ms) {
        return count == 0 ? this : new Disturbances(count, longestNs, lastAtMs + ms);
    }

    Disturbances plus(final long lengthNs, final long atMs) {
        return new Disturbances(count + 1, Math.max(longestNs, lengthNs), atMs);
    }
}
