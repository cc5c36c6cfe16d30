/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.annotation.InternalApi;
import java.util.SplittableRandom;

/** Draws switch ports that lose bursts, but pass enough single packets for a ring to go on. */
@InternalApi
public final class BadPorts {

    /** A {@code netmtu} of twenty packets. Without one of their own, simulated nodes send frames of one packet. */
    public static final String LONG_FRAMES = "28800";

    private static final int KIB = 1024;

    private BadPorts() {}

    /** A full queue, a slow port, a policer, a limit on packets, or random loss. */
    public static PortConditions draw(final SplittableRandom random) {
        final int megabits = random.nextInt(20, 201);
        final int queueBytes = KIB * random.nextInt(16, 129);
        return switch (random.nextInt(5)) {
            case 0 -> PortConditions.slow(megabits, queueBytes).filledTo(random.nextInt(90, 151));
            case 1 -> PortConditions.slow(megabits, queueBytes);
            case 2 -> PortConditions.policer(megabits, KIB * random.nextInt(8, 33));
            case 3 -> PortConditions.packetLimit(random.nextInt(2_000, 20_001), random.nextInt(5, 21));
            default -> PortConditions.CLEAR.losing(random.nextInt(50, 201));
        };
    }
}
