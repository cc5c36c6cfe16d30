/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tells from late ticks that the node lacks processor time. A client cannot see whether it is slow itself or its node
 * is, and only a slow client should give up its locks. Part of the actor.
 */
final class Overload {

    /** Three times the resolution of the daemon's scheduler. A throttled process waits about as long for its turn. */
    private static final long LATE_NS = Duration.ofMillis(150).toNanos();

    /** Long enough for the next heartbeat of each client. */
    private static final long REMEMBERED_NS = Duration.ofSeconds(5).toNanos();

    private OptionalLong tickDueNs = OptionalLong.empty();
    private OptionalLong lateTickNs = OptionalLong.empty();

    void expectTick(final long dueNs) {
        tickDueNs = OptionalLong.of(dueNs);
    }

    void onTick(final long nowNs) {
        if (isTickLate(nowNs)) {
            lateTickNs = OptionalLong.of(nowNs);
        }
        tickDueNs = OptionalLong.empty();
    }

    /** After a pause, a heartbeat may be answered before the late tick has arrived. */
    boolean isPresent(final long nowNs) {
        return isTickLate(nowNs) || (lateTickNs.isPresent() && nowNs - lateTickNs.getAsLong() < REMEMBERED_NS);
    }

    private boolean isTickLate(final long nowNs) {
        return tickDueNs.isPresent() && nowNs - tickDueNs.getAsLong() >= LATE_NS;
    }
}
