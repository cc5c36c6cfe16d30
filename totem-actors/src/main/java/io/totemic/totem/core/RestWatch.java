/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/**
 * Counts the visits of a reserved token that have brought no new frame. After enough of them, the sequencer holds the
 * token as the last sender of an idle ring would. The other members expect that one visit earlier.
 */
final class RestWatch {

    /** About a quarter of a second. */
    static final int VISITS = 12;

    private int lastSeq;
    private int visits;

    /** Returns how many visits in a row have had this highest seq, not counting the first. */
    int onToken(final int seq) {
        visits = seq == lastSeq ? Math.min(visits, VISITS) + 1 : 0;
        lastSeq = seq;
        return visits;
    }

    void reset() {
        visits = 0;
    }

    boolean mayBeHeld() {
        return visits >= VISITS;
    }
}
