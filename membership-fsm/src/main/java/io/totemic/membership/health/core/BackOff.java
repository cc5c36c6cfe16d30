/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Keeps nodes out for a time if only another attempt can show that they have recovered. Whatever the cause, each wait
 * of a node is twice as long as its last one, until it has needed none for {@link #LONGEST_NS}.
 */
final class BackOff {

    /** No wait is longer, unless the ring stands still meanwhile. */
    static final long LONGEST_NS = 160_000_000_000L;

    private record Wait(Symptom cause, long lengthNs, long sinceNs, long untilNs) {

        Wait until(final long endNs) {
            return new Wait(cause, lengthNs, sinceNs, Math.min(endNs, sinceNs + 2 * lengthNs));
        }
    }

    private final TreeMap<NodeId, Wait> waits = new TreeMap<>();

    /** Keeps a node out for at least and at most these times, and returns for how long. */
    long begin(final SickNode culprit, final long leastNs, final long mostNs, final long nowNs) {
        final Wait last = waits.get(culprit.node());
        final long doubledNs = last == null || nowNs - last.untilNs > LONGEST_NS ? 0 : 2 * last.lengthNs;
        final long lengthNs = Math.min(Math.max(leastNs, doubledNs), mostNs);
        waits.put(culprit.node(), new Wait(culprit.symptom(), lengthNs, nowNs, nowNs + lengthNs));
        return lengthNs;
    }

    /**
     * Adds a time in which the ring stands still to the waits with these causes, until they are twice as long.
     * Otherwise a wait could end before a slow ring has begun to serve.
     */
    void prolong(final Set<Symptom> causes, final long stalledNs, final long nowNs) {
        waits.replaceAll((_, wait) ->
                nowNs < wait.untilNs && causes.contains(wait.cause) ? wait.until(wait.untilNs + stalledNs) : wait);
    }

    /** Continues a wait that has just ended, because the fault is still there. Returns for how long. */
    long renew(final SickNode culprit, final long furtherNs, final long nowNs) {
        final Wait last = waits.get(culprit.node());
        waits.put(culprit.node(), new Wait(culprit.symptom(), last.lengthNs, nowNs, nowNs + furtherNs));
        return furtherNs;
    }

    /** When the next wait ends; {@code Deadlines.NONE} if none is in force. */
    long nextEndNs(final long nowNs) {
        return waits.values().stream()
                .mapToLong(Wait::untilNs)
                .filter(endNs -> endNs > nowNs)
                .min()
                .orElse(Deadlines.NONE);
    }

    /** Ends these waits. A later one is still longer. */
    void lift(final BiPredicate<NodeId, Symptom> isLifted, final long nowNs) {
        waits.replaceAll(
                (node, wait) -> isLifted.test(node, wait.cause) ? wait.until(Math.min(wait.untilNs, nowNs)) : wait);
    }

    /** Why this node waits; empty if it does not. */
    Optional<Symptom> causeOf(final NodeId node, final long nowNs) {
        return Optional.ofNullable(waits.get(node))
                .filter(wait -> nowNs < wait.untilNs)
                .map(Wait::cause);
    }

    /** The nodes that wait for one of these causes. */
    SortedMap<NodeId, Symptom> inForce(final Set<Symptom> causes, final long nowNs) {
        final TreeMap<NodeId, Symptom> waiting = new TreeMap<>();
        waits.forEach((node, wait) -> {
            if (nowNs < wait.untilNs && causes.contains(wait.cause)) {
                waiting.put(node, wait.cause);
            }
        });
        return waiting;
    }
}
