/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import java.util.List;

/**
 * One decoder, and what must hold for every input: decoding ends, throws nothing but what is documented, and allocates
 * no more than a bound that depends on the length of the input. Not thread-safe.
 */
public interface FuzzTarget {

    /**
     * Decodes an input. What one input leaves behind must not affect the next one.
     *
     * @return whether the decoder accepted the input, so that tests can detect outdated seeds
     * @throws Exception if the decoder violates one of these claims
     */
    boolean decode(byte[] input) throws Exception;

    /** Valid inputs, written by the encoder, from which fuzzing starts. */
    List<byte[]> seeds();

    /** How much the decoder may allocate for one input. */
    AllocationBound bound();

    /** Longest input that is tried, in bytes. */
    default int longestInputBytes() {
        return 4096;
    }
}
