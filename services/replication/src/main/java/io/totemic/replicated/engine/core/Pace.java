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
 * t + 1 s at the earliest, tick 10 at t + 2 s, and so on. All nodes keep that rule, so one that knows nothing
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

    /** The most ticks that one command counts. A crash of all nodes loses as many. */
    private static final int STRIDE_MAX = 120;

    /** Ticks are put off by at most this part of the time until something ends. */
    private static final int STRIDES_PER_WAIT = 32;

    /** Spare ticks lengthen a lifetime for good, whether or not the ticks that are late are ever counted. */
    private static final int SPARE_MAX = 3;

    private long tick;
    private Starts starts;
    private long dueNs;

    /** So many ticks may be late on purpose. */
    private int putOff;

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
        next.putOff = putOff;
        next.dueNs = nowNs + (restNs > -NEAR_NS - putOff * PERIOD_NS ? restNs : (1 - putOff) * PERIOD_NS);
        next.onState(state, nowNs);
        return next;
    }

    /** The same replica shows a later state, and has served all the time. */
    public void onState(final Timed state, final long nowNs) {
        final long passed = state.tick() - tick;
        if (passed < 0 || passed > Starts.TICKS_KEPT + putOff || state.starts().hasForgottenAnySince(starts)) {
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
        return Math.max(dueNs - nowNs, -LAG_MAX_NS - putOff * PERIOD_NS);
    }

    /**
     * How many ticks of this state may come at once. It is no more than have passed since {@code firstTick}, so time
     * also passes on a node that keeps crashing.
     */
    public static int strideOf(final Timed state, final long firstTick) {
        final long ofWait = (state.nextEnd() - state.tick()) / STRIDES_PER_WAIT;
        return (int) Math.max(1, Math.min(STRIDE_MAX, Math.min(ofWait, state.tick() - firstTick)));
    }

    /** From now on, so many ticks may be late on purpose. Those that have been put off already remain due. */
    public void putOff(final int ticks, final long nowNs) {
        putOff = (int) Math.max(ticks, Math.min(putOff, -untilDueNs(nowNs) / PERIOD_NS));
    }

    public boolean isPuttingOff() {
        return putOff > 0;
    }

    /** The next tick, and those after it that have been put off and are due. */
    public int ticksToPropose(final long nowNs) {
        return 1 + (int) Math.max(0, Math.min(putOff, -untilDueNs(nowNs) / PERIOD_NS));
    }

    /**
     * The ticks to add to a lifetime that is written now.
     *
     * @param proposed how many ticks the write will follow, because this node has proposed them
     */
    public int spareTicks(final long nowNs, final int proposed) {
        final long overNs = NEAR_NS - untilDueNs(nowNs) - proposed * PERIOD_NS;
        return overNs <= 0 ? 0 : (int) Math.min(SPARE_MAX, overNs / PERIOD_NS + 1);
    }
}
