/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps nodes out for a time if only another attempt can show that they have recovered. The first ban lasts ten
 * deadlines, but at least 10 s, and each further one twice as long, up to 160 s.
 */
final class Bans {

    private static final long SHORTEST_NS = 10_000_000_000L;

    private static final long LONGEST_NS = 16 * SHORTEST_NS;

    /** A failed return costs several deadlines. With a shorter ban, the ring would hardly serve between two of them. */
    private static final int DEADLINES_AT_FIRST = 10;

    private record Ban(Symptom symptom, long lengthNs, long sinceNs, long untilNs) {
        Ban until(final long endNs) {
            return new Ban(symptom, lengthNs, sinceNs, Math.min(endNs, sinceNs + 2 * lengthNs));
        }
    }

    private final TreeMap<NodeId, Ban> bans = new TreeMap<>();

    /** Bans a node, and returns for how long. */
    long ban(final SickNode culprit, final HealthTimers timers, final long nowNs) {
        final Ban last = bans.get(culprit.node());
        final boolean isForgiven = last == null || nowNs - last.untilNs > LONGEST_NS;
        final long firstNs = Math.max(SHORTEST_NS, DEADLINES_AT_FIRST * timers.deadlineNs());
        final long lengthNs = Math.min(isForgiven ? firstNs : 2 * last.lengthNs, LONGEST_NS);
        bans.put(culprit.node(), new Ban(culprit.symptom(), lengthNs, nowNs, nowNs + lengthNs));
        return lengthNs;
    }

    /**
     * Adds a time in which the ring stands still to the bans in force, until they are twice as long. Otherwise a ban
     * could end before a slow ring has begun to serve.
     */
    void prolong(final long stalledNs, final long nowNs) {
        bans.replaceAll((node, ban) -> nowNs < ban.untilNs ? ban.until(ban.untilNs + stalledNs) : ban);
    }

    /** Continues a ban that has just ended, because the fault is still there. Returns for how long. */
    long renew(final NodeId node, final long nowNs) {
        final Ban last = bans.get(node);
        bans.put(node, new Ban(last.symptom, last.lengthNs, nowNs, nowNs + SHORTEST_NS));
        return SHORTEST_NS;
    }

    /** When the next ban ends; {@code Deadlines.NONE} if none is in force. */
    long nextEndNs(final long nowNs) {
        return bans.values().stream()
                .mapToLong(Ban::untilNs)
                .filter(endNs -> endNs > nowNs)
                .min()
                .orElse(Deadlines.NONE);
    }

    /** Ends the bans of these nodes. A later ban is still longer. */
    void lift(final Predicate<NodeId> isLifted, final long nowNs) {
        bans.replaceAll((node, ban) -> isLifted.test(node) ? ban.until(Math.min(ban.untilNs, nowNs)) : ban);
    }

    SortedMap<NodeId, Symptom> inForce(final long nowNs) {
        final TreeMap<NodeId, Symptom> banned = new TreeMap<>();
        bans.forEach((node, ban) -> {
            if (nowNs < ban.untilNs) {
                banned.put(node, ban.symptom);
            }
        });
        return banned;
    }
}
