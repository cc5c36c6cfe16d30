/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.Symptom;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Remembers the absent nodes that were found sick, until they have been fit for a whole deadline. */
final class Probations {

    /** A sick node that has not been heard for so many deadlines is merely down. */
    private static final int DEADLINES_UNTIL_DOWN = 10;

    /** The node was last seen sick at {@code sickNs}. */
    private record Probation(Symptom symptom, long sickNs) {}

    private final TreeMap<NodeId, Probation> probations = new TreeMap<>();

    /** A node outside the ring shows this symptom. A node that is only silent may return at once. */
    void begin(final NodeId node, final Symptom symptom, final long nowNs) {
        if (symptom != Symptom.SILENT) {
            probations.put(node, new Probation(symptom, nowNs));
        }
    }

    /** Prolongs or ends the probation of a node. Returns its symptom while the probation lasts. */
    Optional<Symptom> review(final NodeId node, final PeerHealth peer, final HealthTimers timers, final long nowNs) {
        final Probation last = probations.remove(node);
        if (last == null || !peer.isHeard(DEADLINES_UNTIL_DOWN * timers.deadlineNs(), nowNs)) {
            return Optional.empty();
        }
        final long sickNs = peer.isFit(timers, nowNs) ? last.sickNs : nowNs;
        if (nowNs - sickNs >= timers.deadlineNs()) {
            return Optional.empty();
        }
        // A stream that was dead may come back with loss, which a ring that needs the node can live with.
        final boolean isOnlyLossy = peer.isTimely(timers.recentNs(), nowNs) && !peer.isFit(timers, nowNs);
        final Symptom symptom = isOnlyLossy ? Symptom.LOSSY : last.symptom;
        probations.put(node, new Probation(symptom, sickNs));
        return Optional.of(symptom);
    }

    void end(final Predicate<NodeId> isEnded) {
        probations.keySet().removeIf(isEnded);
    }

    boolean isEmpty() {
        return probations.isEmpty();
    }
}
