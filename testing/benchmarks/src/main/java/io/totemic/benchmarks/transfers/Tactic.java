/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Where the callers of a system connect, and what they do after a conflict. */
enum Tactic {
    PLAIN("", false, false),
    BACK_OFF(", backing off", false, true),
    LEADER(", at the leader", true, false),
    LEADER_BACK_OFF(", at the leader, backing off", true, true);

    /** With shorter pauses, 48 callers would spend much of a turn on failed attempts before they have spread out. */
    private static final long FIRST_BOUND_MS = 64;

    private static final int DOUBLINGS_MAX = 2;

    final String suffix;
    final boolean isAtLeader;
    final boolean backsOff;

    Tactic(final String suffix, final boolean isAtLeader, final boolean backsOff) {
        this.suffix = suffix;
        this.isAtLeader = isAtLeader;
        this.backsOff = backsOff;
    }

    /** Sleeps for a random time, whose bound doubles with the conflicts of a transfer, up to 256 ms. */
    static void backOff(final int conflicts) throws InterruptedException {
        final long boundNs = TimeUnit.MILLISECONDS.toNanos(FIRST_BOUND_MS << Math.min(conflicts - 1, DOUBLINGS_MAX));
        TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(boundNs));
    }
}
