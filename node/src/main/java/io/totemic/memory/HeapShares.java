/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.budget.Fill;
import java.util.stream.LongStream;

/**
 * How a node divides its heap. Each share is a limit of its own mechanism, and the default ones add up to less than the
 * heap. Whatever a share leaves unused is free for the application. Source: {@code docs/reference/memory.md}.
 *
 * @param state for all replicated state, see {@link StateBudget}
 * @param clients for C programs and HTTP, see {@link ClientBudget}
 */
public record HeapShares(long heap, long state, long clients) {

    /** As much as one service alone may have pending, however small the budget is. */
    private static final long CALLS_MIN = 32L * 1024 * 1024;

    /** The defaults. */
    public static HeapShares of(final long heap) {
        return new HeapShares(heap, heap / 4, heap / 4);
    }

    /** For pending calls, see {@link CallPool}. */
    static long calls(final long state) {
        return Math.max(CALLS_MIN, state / 2);
    }

    /** For the commands by which replicas lag behind the ring. */
    static long windows(final long state) {
        return state / 8;
    }

    /** For a second copy of all state, while it is received or written out; see {@link StateCopies}. */
    long copies() {
        return heap / 4;
    }

    /** How much of those copies may be encoded or decoded at a time; see {@link HeavyWork}. */
    long heavyWork() {
        return copies() / 4;
    }

    /** For commands that wait for a disk or a snapshot. */
    long backlogs() {
        return heap / 16;
    }

    long total() {
        return state + copies() + clients + calls(state) + backlogs() + windows(state);
    }

    /** For the log. */
    public String sentence() {
        final Object[] sizes = LongStream.of(
                        total(), heap, state, copies(), clients, calls(state), backlogs(), windows(state))
                .mapToObj(Fill::of)
                .toArray();
        return ("The node may use %s of a heap of %s: state %s, copies of state %s, clients %s, pending calls %s,"
                        + " backlogs %s, windows %s")
                .formatted(sizes);
    }
}
