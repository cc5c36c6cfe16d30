/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

/** A hash of a sequence: each value changes what all later ones are mixed with. */
final class OrderHash {

    private static final long SEED = 0x9E37_79B9_7F4A_7C15L;

    private long hash = SEED;

    /** Takes the next value in, by the finalizer of splitmix64, which maps different values to different ones. */
    void mix(final long value) {
        long mixed = hash ^ value;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D0_49BB_1331_11EBL;
        hash = (mixed ^ (mixed >>> 31)) + SEED;
    }

    /** Begins a new sequence. */
    void reset() {
        hash = SEED;
    }

    @Override
    public String toString() {
        return Long.toHexString(hash);
    }
}
