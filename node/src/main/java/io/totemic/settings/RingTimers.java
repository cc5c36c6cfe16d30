/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.TimeUnit;

/** The timeouts of section totem with which a node now runs, in ms, for operators. */
@InternalApi
public record RingTimers(
        long tokenMs, long tokenRetransmitMs, long holdMs, long joinMs, long consensusMs, long mergeMs) {

    /** Those of these settings. */
    public static RingTimers of(final NodeSettings settings) {
        return new RingTimers(
                ms(settings.totem().timers().tokenNs()),
                ms(settings.totem().timers().retransmitNs()),
                ms(settings.totem().timers().holdNs()),
                ms(settings.membership().joinNs()),
                ms(settings.membership().consensusNs()),
                ms(settings.membership().mergeNs()));
    }

    private static long ms(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }
}
