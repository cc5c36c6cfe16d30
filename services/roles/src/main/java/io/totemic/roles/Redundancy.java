/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.roles.core.RoleMessage;
import io.totemic.roles.core.Seat;
import java.time.Duration;
import java.util.Set;

/**
 * How many nodes are active and stand by for each workload, and what this node contributes. Immutable.
 *
 * <pre>
 * Redundancy.of(1, 1)              // 2N, and the regular nodes of N+M
 * Redundancy.of(1, 1).asSpare()    // the spares of N+M
 * Redundancy.of(1, 2)              // N-way
 * Redundancy.of(3, 0)              // N-way active
 * </pre>
 */
public final class Redundancy {

    private static final Duration TIME_MAX = Duration.ofDays(365);

    private final int actives;
    private final int standbys;
    private final boolean isSpare;
    private final int maxActive;
    private final Duration rebalanceDelay;
    private final Duration listenerTimeout;

    private Redundancy(
            final int actives,
            final int standbys,
            final boolean isSpare,
            final int maxActive,
            final Duration rebalanceDelay,
            final Duration listenerTimeout) {
        this.actives = actives;
        this.standbys = standbys;
        this.isSpare = isSpare;
        this.maxActive = maxActive;
        this.rebalanceDelay = rebalanceDelay;
        this.listenerTimeout = listenerTimeout;
    }

    /**
     * So many nodes for each workload, as far as there are nodes. If nodes differ in this, the one with the fewest
     * actives counts, and among those the one with the fewest standbys.
     *
     * @param actives 1 to 64
     * @param standbys 0 to 64; must be 0 if there are several actives
     */
    public static Redundancy of(final int actives, final int standbys) {
        if (actives < 1 || actives > Seat.COUNT_MAX) {
            throw new IllegalArgumentException("actives is " + actives + ", must be 1 to " + Seat.COUNT_MAX);
        }
        if (standbys < 0 || standbys > Seat.COUNT_MAX) {
            throw new IllegalArgumentException("standbys is " + standbys + ", must be 0 to " + Seat.COUNT_MAX);
        }
        if (actives > 1 && standbys > 0) {
            throw new IllegalArgumentException("a standby can wait for only one active node: use Redundancy.of("
                    + actives + ", 0), or split each workload into " + actives);
        }
        return new Redundancy(
                actives, standbys, false, Integer.MAX_VALUE, Duration.ofSeconds(30), Duration.ofMinutes(1));
    }

    /**
     * Makes this node a spare. It is the first choice as a standby, and stays active only while a regular node is
     * missing or no regular node can take the workload.
     */
    public Redundancy asSpare() {
        return new Redundancy(actives, standbys, true, maxActive, rebalanceDelay, listenerTimeout);
    }

    /** This node is never active for more workloads than this, even if some then have no active node. */
    public Redundancy maxActive(final int workloads) {
        if (workloads < 1) {
            throw new IllegalArgumentException("maxActive is " + workloads
                    + ", must be at least 1: a node that is to take nothing lists no workloads");
        }
        return new Redundancy(actives, standbys, isSpare, workloads, rebalanceDelay, listenerTimeout);
    }

    /**
     * How long no node must have come or gone before roles move for the sake of balance; 30 s by default. Give all
     * nodes the same, because that of the most senior one counts.
     */
    public Redundancy withRebalanceDelay(final Duration delay) {
        if (delay.isNegative() || delay.compareTo(TIME_MAX) > 0) {
            throw new IllegalArgumentException("the rebalance delay is " + delay + ", must be 0 to 365 days");
        }
        return new Redundancy(actives, standbys, isSpare, maxActive, delay, listenerTimeout);
    }

    /** After this time a call of the listener counts as if it had thrown; 1 min by default. It is not interrupted. */
    public Redundancy withListenerTimeout(final Duration timeout) {
        if (timeout.compareTo(Duration.ofSeconds(1)) < 0 || timeout.compareTo(TIME_MAX) > 0) {
            throw new IllegalArgumentException("the listener timeout is " + timeout + ", must be 1 s to 365 days");
        }
        return new Redundancy(actives, standbys, isSpare, maxActive, rebalanceDelay, timeout);
    }

    RoleMessage.Offer offerOf(final Set<String> workloads) {
        return new RoleMessage.Offer(workloads, actives, standbys, isSpare, maxActive);
    }

    Duration rebalanceDelay() {
        return rebalanceDelay;
    }

    Duration listenerTimeout() {
        return listenerTimeout;
    }

    @Override
    public String toString() {
        return "Redundancy.of(" + actives + ", " + standbys + ")" + (isSpare ? ".asSpare()" : "")
                + (maxActive == Integer.MAX_VALUE ? "" : ".maxActive(" + maxActive + ")");
    }
}
