/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import io.totemic.config.ClusterConfig;
import io.totemic.config.TotemConfig;

/**
 * The deadlines that follow from a configuration, in seconds. Each is a time of docs/concepts/times.md, plus the
 * {@linkplain #allowanceS allowance} for the work of the nodes.
 */
public final class Deadlines {

    private static final double MS_PER_SECOND = 1_000;
    private static final long TIME_TO_STOP_MS = 1_000;

    private final TotemConfig totem;

    public Deadlines(final CorosyncConf configuration) {
        totem = ClusterConfig.fromText(configuration.toString()).totem();
    }

    private boolean hasSilence() {
        return totem.silenceMs() > 0;
    }

    /**
     * The deadline of a step that waits for no timeout: half of {@code silence}, or else of {@code token}. A node that
     * waits for one timeout too many misses it. A host that needs longer is too slow for this configuration.
     */
    public double allowanceS() {
        return (hasSilence() ? totem.silenceMs() : totem.tokenMs()) / 2.0 / MS_PER_SECOND;
    }

    /** Until the other nodes go on without a host that has fallen silent. */
    public double exclusionS() {
        return after(hasSilence() ? totem.silenceMs() : totem.tokenMs() + totem.consensusMs());
    }

    /** Until the locks and roles of such a host have passed on. */
    public double takeoverS() {
        return after(
                hasSilence()
                        ? totem.silenceMs() + TIME_TO_STOP_MS
                        : totem.tokenMs() + totem.consensusMs() + totem.holdMs());
    }

    private double after(final long timeoutsMs) {
        return timeoutsMs / MS_PER_SECOND + allowanceS();
    }
}
