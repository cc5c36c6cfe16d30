/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Symptom;
import java.util.Optional;

/** What a node can tell about its own health, and confesses to the others. */
final class OwnHealth {

    private static final int RINGS_ENDED_MAX = 3;

    /** Rings that end more than so many deadlines apart have nothing to do with each other. */
    private static final int DEADLINES_BETWEEN_RINGS = 20;

    private long diskSinceNs = Deadlines.NONE;
    private long missingSinceNs = Deadlines.NONE;
    private long lastMissedNs = PeerHealth.NEVER_NS;
    private int aru;
    private int ringsEnded;
    private long ringEndedNs = PeerHealth.NEVER_NS;

    void onDisk(final boolean isWaiting, final long nowNs) {
        diskSinceNs = isWaiting ? Math.min(diskSinceNs, nowNs) : Deadlines.NONE;
    }

    /** This node has been missing the same message since this time; {@code Deadlines.NONE} if it misses none. */
    void onMissingData(final long sinceNs, final int newAru) {
        missingSinceNs = sinceNs;
        aru = newAru;
        if (sinceNs != Deadlines.NONE) {
            lastMissedNs = sinceNs;
        }
    }

    /** Whether this node has begun to miss a message within the last deadline, even if it has arrived since. */
    boolean hasMissedDataLately(final HealthTimers timers, final long nowNs) {
        return nowNs - lastMissedNs < timers.deadlineNs();
    }

    int aru() {
        return aru;
    }

    /** This node has ended its ring, and no other node has given it a reason. */
    void onRingEnded(final HealthTimers timers, final long nowNs) {
        ringsEnded = nowNs - ringEndedNs < DEADLINES_BETWEEN_RINGS * timers.deadlineNs() ? ringsEnded + 1 : 1;
        ringEndedNs = nowNs;
    }

    /** The ring has other members now, so the cause of its endings may be gone. */
    void onOtherMembers() {
        ringsEnded = 0;
    }

    Optional<Symptom> symptom(final HealthTimers timers, final long nowNs) {
        if (diskSinceNs <= nowNs - timers.patienceNs()) {
            return Optional.of(Symptom.RING_NOT_STORED);
        }
        if (ringsEnded >= RINGS_ENDED_MAX && nowNs - ringEndedNs < DEADLINES_BETWEEN_RINGS * timers.deadlineNs()) {
            return Optional.of(Symptom.ENDS_RINGS);
        }
        return missingSinceNs <= nowNs - timers.deadlineNs() ? Optional.of(Symptom.DATA_LOST) : Optional.empty();
    }

    /** When the disk misses its deadline; {@code Deadlines.NONE} if no write is awaited. */
    long diskDeadlineNs(final HealthTimers timers) {
        return diskSinceNs == Deadlines.NONE ? Deadlines.NONE : diskSinceNs + timers.patienceNs();
    }
}
