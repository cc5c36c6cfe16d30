/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/**
 * When the next tick of a state is due on this node, by its monotonic clock. Ticks keep a fixed pace, so a tick that
 * arrives late does not delay the next one.
 *
 * <p>No entry ends early. Suppose that this node sees a write during tick 7 at the time t. Then it proposes tick 9 at
 * t + 1 s at the earliest, tick 10 at t + 2 s, and so on. Older builds keep that rule too, so a node that knows nothing
 * is safe if it waits a second after the last tick.
 *
 * <p>A write that slips in while tick 8 is late would delay all later ticks by that rule. So a writer adds a spare tick
 * to the lifetime when the next tick is near, and its write then counts as one during tick 8. Source:
 * {@code docs/decisions/0096-ticks-at-a-fixed-pace.md}.
 */
public final class Pace {
    /** The length of a tick. */
    public static final long PERIOD_NS = 1_000_000_000L;

    /** A write that takes longer to arrive may delay the ticks. */
    private static final long NEAR_NS = PERIOD_NS / 2;

    /** What the ticks lag beyond this is an interruption, in which nobody could refresh an entry. */
    private static final long LAG_MAX_NS = 2 * PERIOD_NS;

    private long tick;
    private Starts starts;
    private long dueNs;

    /** For a state of whose past nothing is known. */
    public Pace(final Timed state, final long nowNs) {
        tick = state.tick();
        starts = state.starts();
        dueNs = nowNs + PERIOD_NS;
    }

    /**
     * The pace after an interruption, for a state that continues the last one. The second that had begun goes on, or
     * no time would pass while the ring changes every second. If a tick was long overdue, the ring had stalled,
     * and holders get a whole second to refresh their entries.
     */
    public Pace resumed(final Timed state, final long interruptedNs, final long nowNs) {
        final long restNs = untilDueNs(interruptedNs);
        final Pace next = new Pace(state, nowNs);
        next.tick = tick;
        next.starts = starts;
        next.dueNs = nowNs + (restNs > -NEAR_NS ? restNs : PERIOD_NS);
        next.onState(state, nowNs);
        return next;
    }

    /** The same replica shows a later state, and has served all the time. */
    public void onState(final Timed state, final long nowNs) {
        final long passed = state.tick() - tick;
        if (passed < 0 || passed > Starts.TICKS_KEPT) {
            dueNs = nowNs + PERIOD_NS;
        } else {
            if (passed > 0) {
                dueNs = nowNs + Math.min(untilDueNs(nowNs) + passed * PERIOD_NS, PERIOD_NS);
            }
            state.starts().leastSince(starts).ifPresent(from -> notBefore(nowNs + (state.tick() - from) * PERIOD_NS));
        }
        tick = state.tick();
        starts = state.starts();
    }

    private void notBefore(final long ns) {
        dueNs = ns - dueNs > 0 ? ns : dueNs;
    }

    /** The number of the next tick. */
    public long next() {
        return tick + 1;
    }

    /** The time until the next tick may be proposed; negative if it is late. */
    public long untilDueNs(final long nowNs) {
        return Math.max(dueNs - nowNs, -LAG_MAX_NS);
    }

    /**
     * The ticks to add to a lifetime that is written now.
     *
     * @param isAfterNext whether the write will follow the next tick, because this node has proposed that
     */
    public int spareTicks(final long nowNs, final boolean isAfterNext) {
        final long overNs = NEAR_NS - untilDueNs(nowNs) - (isAfterNext ? PERIOD_NS : 0);
        return overNs <= 0 ? 0 : (int) (overNs / PERIOD_NS) + 1;
    }
}
