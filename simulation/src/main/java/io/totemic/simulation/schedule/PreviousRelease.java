/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;

/** The release that simulated runs mix with this build. Such a node runs today's code, and announces that level. */
public final class PreviousRelease {

    /** The next release raises it, and so keeps the simulated upgrades. */
    @MixedWith(Level.V0_6)
    public static final Level LEVEL = Level.V0_6;

    private PreviousRelease() {}
}
