/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

import java.util.concurrent.TimeUnit;

/** Whether the running command is healthy: by its heartbeats, by a probe, or both. */
final class HealthWatch {

    private final SupervisionSettings settings;
    private long lapseAtNs;
    private long probeAtNs;
    private long probeEndsNs;
    private String failure;

    HealthWatch(final SupervisionSettings settings) {
        this.settings = settings;
    }

    /** The command was started. This counts as a heartbeat. */
    void onStart(final long nowNs) {
        failure = null;
        onHeartbeat(nowNs);
        awaitProbe(nowNs);
    }

    void onHeartbeat(final long nowNs) {
        lapseAtNs = settings.heartbeatNs() == 0 ? Supervision.NEVER_NS : nowNs + settings.heartbeatNs();
    }

    private void awaitProbe(final long nowNs) {
        probeAtNs = settings.probeIntervalNs() == 0 ? Supervision.NEVER_NS : nowNs + settings.probeIntervalNs();
        probeEndsNs = Supervision.NEVER_NS;
    }

    /** Whether the probe is to be run now. */
    boolean isProbeDue(final long nowNs) {
        return nowNs >= probeAtNs;
    }

    void onProbeStarted(final long nowNs) {
        probeAtNs = Supervision.NEVER_NS;
        probeEndsNs = nowNs + settings.probeTimeoutNs();
    }

    void onProbeEnded(final int status, final long nowNs) {
        if (status != 0) {
            failure = "the probe ended with status " + status;
        }
        awaitProbe(nowNs);
    }

    /** Why the command is unhealthy; null if it is healthy. */
    String failure(final long nowNs) {
        if (failure == null && nowNs >= lapseAtNs) {
            return "there was no heartbeat for " + milliseconds(settings.heartbeatNs());
        }
        if (failure == null && nowNs >= probeEndsNs) {
            return "the probe took longer than " + milliseconds(settings.probeTimeoutNs());
        }
        return failure;
    }

    static String milliseconds(final long timeNs) {
        return TimeUnit.NANOSECONDS.toMillis(timeNs) + " ms";
    }

    /** When {@link #isProbeDue} or {@link #failure} changes without further input. */
    long nextNs() {
        return Math.min(lapseAtNs, Math.min(probeAtNs, probeEndsNs));
    }
}
