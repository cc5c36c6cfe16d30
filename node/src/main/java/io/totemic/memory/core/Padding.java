/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

/**
 * The memory that long arrays waste. G1 gives whole regions to an array of half a region or more, so a value of 513 KiB
 * takes 1 MiB in a heap of up to 2 GiB. No command has an array of half of the next size of regions, 4 MiB.
 *
 * @param inSmallRegions with regions of 1 MiB
 * @param inLargeRegions with regions of 2 MiB
 */
public record Padding(long inSmallRegions, long inLargeRegions) {
    /** Of short arrays. */
    public static final Padding NONE = new Padding(0, 0);

    private static final int SMALL_REGION_BYTES = 1024 * 1024;
    private static final int LARGE_REGION_BYTES = 2 * SMALL_REGION_BYTES;
    private static final int HEADER_BYTES = 16;

    /** With one more array of this length. */
    public Padding plus(final long length) {
        return with(length, 1);
    }

    /** Without an array of this length. */
    public Padding minus(final long length) {
        return with(length, -1);
    }

    private Padding with(final long length, final int count) {
        return 2 * (length + HEADER_BYTES) < SMALL_REGION_BYTES
                ? this
                : new Padding(
                        inSmallRegions + count * wasteOf(length + HEADER_BYTES, SMALL_REGION_BYTES),
                        inLargeRegions + count * wasteOf(length + HEADER_BYTES, LARGE_REGION_BYTES));
    }

    private static long wasteOf(final long bytes, final int regionBytes) {
        return 2 * bytes < regionBytes ? 0 : Math.floorMod(-bytes, regionBytes);
    }

    /** The waste in a heap with such regions; 0 stands for another collector. */
    public long bytes(final long regionBytes) {
        return regionBytes == SMALL_REGION_BYTES
                ? inSmallRegions
                : regionBytes == LARGE_REGION_BYTES ? inLargeRegions : 0;
    }
}
