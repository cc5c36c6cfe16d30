/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import org.pcollections.TreePSet;

/**
 * How a consumer has fared. In the first edition of the rules this is always {@link #NONE}.
 *
 * @param since the sequence number at which it was added, by which jobs remember it
 * @param failures how many of its attempts have failed in a row; those during one rest count once
 * @param restsUntil the tick before which it gets no job while it is failing
 * @param overdue the jobs whose claims were taken away, and whose handlers it may still be running
 */
public record Conduct(long since, int failures, long restsUntil, TreePSet<String> overdue) {

    public static final Conduct NONE = from(0);

    /** One or two failures are more likely the fault of their jobs. */
    private static final int FAILING_FROM = 3;

    /** The rests last 1, 2, 4, 8 and then 16 ticks. */
    private static final int DOUBLINGS_MAX = 4;

    static Conduct from(final long sequence) {
        return new Conduct(sequence, 0, 0, TreePSet.empty());
    }

    public boolean isFailing() {
        return failures >= FAILING_FROM;
    }

    Conduct afterSuccess() {
        return new Conduct(since, 0, 0, overdue);
    }

    Conduct afterFailure(final long tick) {
        if (tick < restsUntil) {
            return this;
        }
        final int count = Math.min(failures + 1, FAILING_FROM + DOUBLINGS_MAX);
        return new Conduct(since, count, count < FAILING_FROM ? 0 : tick + (1L << (count - FAILING_FROM)), overdue);
    }

    Conduct with(final TreePSet<String> stillRunning) {
        return new Conduct(since, failures, restsUntil, stillRunning);
    }
}
