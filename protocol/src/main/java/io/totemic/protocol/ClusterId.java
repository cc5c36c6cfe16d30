/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.HexFormat;

/**
 * The identity of a cluster, drawn at random when it first agrees. Two clusters may share a name, but not this.
 *
 * @param bits 0 for none
 */
public record ClusterId(long bits) {
    /** Of a node or a file that belongs to no cluster yet. */
    public static final ClusterId NONE = new ClusterId(0);

    /** Whether this is not {@link #NONE}. */
    public boolean isKnown() {
        return bits != 0;
    }

    /** Whether both are known, and differ. */
    public boolean isForeignTo(final ClusterId other) {
        return isKnown() && other.isKnown() && bits != other.bits;
    }

    @Override
    public String toString() {
        return isKnown() ? HexFormat.of().toHexDigits(bits) : "none";
    }
}
