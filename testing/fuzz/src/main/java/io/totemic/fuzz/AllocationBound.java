/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

/**
 * Heap memory that one input may cost.
 *
 * @param fixedBytes bytes for any input
 * @param bytesForEachByte further bytes for each byte of the input
 */
public record AllocationBound(long fixedBytes, long bytesForEachByte) {

    /** The bound for an input of this length. */
    public long of(final int inputBytes) {
        return fixedBytes + bytesForEachByte * inputBytes;
    }
}
