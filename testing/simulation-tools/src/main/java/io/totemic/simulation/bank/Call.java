/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import java.util.ArrayList;
import java.util.List;

/** One call of a transaction, with each run of its function. Times are those of the {@link Ledger}. */
final class Call {
    static final long NEVER = Long.MAX_VALUE;

    /** What the caller knows. */
    enum Outcome {
        /** It has had no answer, or {@code UNKNOWN}. Any one run may be committed, even after that answer. */
        OPEN,
        /** It has the result of the last run. */
        RETURNED,
        /** It has the exception of the last run, whose reads count and whose writes do not. */
        THROWN,
        NOT_DONE
    }

    final String process;
    final long called;
    final List<Run> runs = new ArrayList<>();

    private final String what;
    private Outcome outcome = Outcome.OPEN;
    private long answered = NEVER;

    Call(final String process, final String what, final long called) {
        this.process = process;
        this.what = what;
        this.called = called;
    }

    void end(final Outcome how, final long now) {
        outcome = how;
        answered = now;
    }

    Outcome outcome() {
        return outcome;
    }

    long answered() {
        return answered;
    }

    /** Whether the caller has learned what the last run has read. */
    boolean isConfirmed() {
        return outcome == Outcome.RETURNED || outcome == Outcome.THROWN;
    }

    /** By then it has taken effect, if it ever does. */
    long over() {
        return isConfirmed() ? answered : NEVER;
    }

    @Override
    public String toString() {
        return what + " of " + process;
    }
}
