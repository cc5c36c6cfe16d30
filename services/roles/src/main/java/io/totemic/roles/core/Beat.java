/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

/** Roles count time in ticks of a local timer, so a pause of the process is not held against a listener. */
public final class Beat {

    public static final long TICK_MS = 250;

    private Beat() {}

    /** After how many ticks this time has certainly passed. The first tick may come at once. */
    public static long ticksOf(final long ms) {
        return ms == 0 ? 0 : (ms + TICK_MS - 1) / TICK_MS + 1;
    }
}
