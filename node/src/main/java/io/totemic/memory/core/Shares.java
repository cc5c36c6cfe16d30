/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

/**
 * How the budget is shared, so that no state starves the others. Source: {@code
 * docs/decisions/0140-states-share-the-budget.md}.
 */
public final class Shares {

    private Shares() {}

    /** A state of up to this size may use the {@link #reserve} of small states. */
    public static long small(final long budget) {
        return budget / 64;
    }

    /** What locks may always use, and small states too. */
    public static long reserve(final long budget) {
        return budget / 16;
    }

    /** The size to which a small state may grow in a full cluster, beside other small states of this total size. */
    public static long ofSmallState(final long budget, final long otherSmallBytes) {
        return Math.min(small(budget), reserve(budget) - otherSmallBytes);
    }
}
