/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The cores on which single threads may run. Unlike a priority, they can be given back without a privilege. A thread
 * that has ended is no error.
 */
public final class Affinity {
    /** Linux has at most 8192 cores. */
    private static final int WORDS = 128;

    private Affinity() {}

    /** The cores of the thread with this id of the kernel. */
    public static BitSet of(final int thread) {
        final long[] cores = new long[WORDS];
        final var _ = LibC.sched_getaffinity(thread, (long) WORDS * Long.BYTES, cores);
        return BitSet.valueOf(cores);
    }

    /** Lets the thread run only on these cores. */
    public static void set(final int thread, final BitSet cores) {
        final var _ =
                LibC.sched_setaffinity(thread, (long) WORDS * Long.BYTES, Arrays.copyOf(cores.toLongArray(), WORDS));
    }
}
