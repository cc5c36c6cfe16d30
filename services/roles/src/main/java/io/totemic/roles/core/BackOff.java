/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import java.util.HashSet;
import java.util.Set;

/**
 * What a node refuses after its listener has failed. For one pause no running role is moved to it, and for two it does
 * not take the workloads that have failed. In the second pause it can thus get its share from the other workloads.
 */
final class BackOff {

    private static final long FIRST_MS = 1_000;
    private static final long LONGEST_MS = 32_000;
    private static final long FORGIVEN_TICKS = Beat.ticksOf(300_000);

    private final Set<String> refused = new HashSet<>();
    private long pauseMs;
    private long ticks = FORGIVEN_TICKS;
    private long ticksSinceFailure;

    void onFailure(final String workload) {
        // Many workloads fail together for one cause, which counts once.
        if (!isPausing()) {
            pauseMs = ticks >= FORGIVEN_TICKS ? FIRST_MS : Math.min(LONGEST_MS, 2 * pauseMs);
            ticks = 0;
        }
        ticksSinceFailure = 0;
        refused.add(workload);
    }

    /** Returns whether a pause has ended. */
    boolean onTick() {
        ticks++;
        if (++ticksSinceFailure == Beat.ticksOf(2 * pauseMs)) {
            refused.clear();
            return true;
        }
        return ticks == Beat.ticksOf(pauseMs);
    }

    boolean isPausing() {
        return ticks < Beat.ticksOf(pauseMs);
    }

    boolean refuses(final String workload) {
        return refused.contains(workload);
    }
}
